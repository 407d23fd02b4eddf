# Hooks, file assets, sysctls, registries, custom add-ons and the container runtime.

- refused: KOPS-283 File asset has no name or content
  source: pkg/apis/kops/validation/validation.go validateHookSpec
  at: "{,groups.*.}fileAssets.*.{name,content}?"
  when: value == ""
  message: >-
    {around.name == "" ? "A file asset" : "File asset " + quoted(around.name)} has no {key}.
  remedy: Set {key} on the entry in fileAssets.
  fires: {fileAssets: [{name: a}]}
  quiet: {fileAssets: [{name: a, content: b}]}
- refused: KOPS-280 Hook has no manifest or container
  at: "{,groups.*.}hooks.*"
  unless: value.disabled
  when: '!("execContainer" in value.stated) && value.manifest == ""'
  message: >-
    {value.name == "" ? "A hook" : "Hook " + quoted(value.name)} sets neither
    manifest nor execContainer.
  remedy: Set manifest or execContainer on the hook.
  fires: {hooks: [{name: a}]}
  quiet: {hooks: [{name: a, disabled: true}]}
- refused: KOPS-281 Hook with useRawManifest has missing or conflicting fields
  at: "{,groups.*.}hooks.*.useRawManifest"
  unless: around.disabled || !value
  when: >-
    around.manifest == "" || around.stated.exists(key, key in ["execContainer", "before",
    "requires"])
  message: >-
    {around.name == "" ? "A hook" : "Hook " + quoted(around.name)} sets useRawManifest, which
    requires manifest and does not allow execContainer, before or requires.
  remedy: Set manifest, and remove execContainer, before and requires from the hook.
  fires: {hooks: [{useRawManifest: true, manifest: a, before: [b]}]}
  quiet: {hooks: [{useRawManifest: true, manifest: a}]}
- refused: KOPS-282 Hook has no container image
  at: "{,groups.*.}hooks.*.execContainer"
  unless: around.disabled
  when: value.image == ""
  place: image
  message: >-
    {around.name == "" ? "A hook" : "Hook " + quoted(around.name)} has an execContainer without
    an image.
  remedy: Set execContainer.image.
  fires: {hooks: [{execContainer: {}}]}
  quiet: {hooks: [{execContainer: {image: a}}]}
- refused: KOPS-226 Sysctl parameter has no value
  source: pkg/apis/kops/validation/validation.go validateClusterSpec
  at: "{,groups.*.}sysctlParameters.*"
  when: '!value.contains("=")'
  message: Sysctl parameter {value!r} has no value.
  remedy: Use the form name=value, such as vm.max_map_count=262144.
  fires: {sysctlParameters: [vm.max_map_count]}
  quiet: {sysctlParameters: [vm.max_map_count=1]}
- refused: KOPS-220 updatePolicy is neither automatic nor external
  at: "{,groups.*.}updatePolicy"
  when: '!(value in ["automatic", "external"])'
  message: >-
    {value!r} is not a valid updatePolicy.
  remedy: Set updatePolicy to automatic or external.
  fires: {updatePolicy: never}
  quiet: {updatePolicy: external}
- refused: KOPS-224 containerProxy and containerRegistry cannot both be set
  at: assets.containerProxy
  when: '"containerRegistry" in around.stated'
  message: assets.containerProxy and assets.containerRegistry are both set; kops accepts only one.
  remedy: Remove either containerProxy or containerRegistry.
  fires: {assets: {containerProxy: a, containerRegistry: b}}
  quiet: {assets: {containerProxy: a}}
- refused: KOPS-225 File repository URL is invalid
  at: assets.fileRepository
  one_of: [http, https, s3]
  when: '!(scheme(value) in one_of) || scheme(value) == "s3" && is_before(release, "1.37.0")'
  message: >-
    assets.fileRepository {value!r} is not a URL that kops {release} supports.
  remedy: Set assets.fileRepository to a full URL that starts with https://.
  fires: files.example.com
  quiet: https://files.example.com
- refused: KOPS-223 Add-on manifest is a local file that the cluster cannot read
  at: addons.*.manifest
  when: value.startsWith("file://")
  message: Add-on manifest {value!r} is a local file, which the cluster cannot read.
  remedy: Upload the manifest to the state store, or add its objects to this file.
  fires: {addons: [{manifest: 'file:///a'}]}
  quiet: {addons: [{manifest: 's3://a/b'}]}
- refused: KOPS-221 nodeAuthorization is no longer supported
  at: nodeAuthorization
  message: nodeAuthorization is set, but kops no longer supports it.
  remedy: Remove nodeAuthorization. kops-controller now authorizes nodes.
  fires: {nodeAuthorization: {}}
- refused: KOPS-290 Container runtime is no longer supported by kops
  source: pkg/apis/kops/validation/validation.go validateContainerdConfig
  rules: [NODE-016]
  any:
  - at: containerRuntime
    when: '!(value in ["", "containerd"])'
    message: >-
      containerRuntime is {value!r}, but kops supports only containerd.
    remedy: 'Set containerRuntime: containerd, or remove the field.'
  - at: docker
    message: spec.docker is set, but Kubernetes removed Docker support in 1.24.
    remedy: >-
      Remove spec.docker. Configure registry mirrors and similar settings under spec.containerd.
  fires: {containerRuntime: docker}
  quiet: {containerRuntime: containerd}
- refused: KOPS-291 containerd version is invalid or unsupported
  rules: [NODE-034]
  at: "{,groups.*.}containerd.version"
  any:
  - when: value == ""
    message: containerd.version is empty.
  - when: value != "" && !is_containerd(value, limit.containerd)
    message: containerd.version is {value!r}; kops requires {limit.containerd} or later.
  remedy: Remove containerd.version to use the kops default.
  fires: {containerd: {version: 1.2.0, runc: {version: 1.3.5}}}
  quiet: {containerd: {version: 2.3.4, runc: {version: 1.4.2}}}
- refused: KOPS-293 containerd NRI requires an explicit, supported version
  at: "{,groups.*.}containerd"
  when: value.nri.enabled && !has_nri(value.version)
  place: nri.enabled
  message: >-
    containerd.nri is enabled, but containerd.version is not set to a version that supports NRI.
  remedy: Set containerd.version to 1.7.0 or later, and set containerd.runc.version.
  fires: {containerd.nri: {enabled: true}}
  quiet: {containerd.nri: {enabled: false}}
- refused: KOPS-292 containerd package URL or hash is missing or invalid
  any:
  - at: "{,groups.*.}containerd.packages"
    each: '["Amd64", "Arm64"]'
    when: ("url" + value in around.packages.stated) != ("hash" + value in around.packages.stated)
    message: >-
      The containerd package for {value} has no {"url" + value in around.packages.stated ? "hash" :
      "URL"}.
    remedy: Set both url{value} and hash{value} in containerd.packages.
  - at: "{,groups.*.}containerd.packages.{urlAmd64,urlArm64}"
    when: key.replace("url", "hash") in around.stated && !is_reference(value)
    message: '{key} is {value!r}, which is not a valid URL.'
    remedy: Set {key} to a full URL that starts with https://.
  - at: "{,groups.*.}containerd.packages.{hashAmd64,hashArm64}"
    when: size(value) > 64 && is_reference(around[key.replace("hash", "url")])
    unless: '!(key.replace("hash", "url") in around.stated)'
    message: "{key} is longer than 64 characters."
    remedy: Set {key} to the SHA-256 hash of the package.
  - at: containerd.{packages,runc.packages}.{hashAmd64,hashArm64}
    unless: spec.containerd.skipInstall || !(key.replace("hash", "url") in around.stated)
    when: value != "" && size(value) <= 64 && !is_hash(value)
    message: '{key} is {value!r}, which is not a valid hash.'
    remedy: Set {key} to the SHA-256 hash of the package (64 hexadecimal digits).
  fires: {containerd.packages: {urlAmd64: 'https://a'}}
  quiet: {containerd.packages: {urlAmd64: 'https://a',
    hashAmd64: '0000000000000000000000000000000000000000000000000000000000000000'}}
- refused: KOPS-294 gVisor is set at the cluster level
  at: containerd.gvisor
  message: containerd.gvisor is set on the Cluster, but kops supports it only on instance groups.
  remedy: Move containerd.gvisor to the worker instance groups that need it.
  fires: {containerd.gvisor: {}}
- refused: KOPS-296 containerd version is pinned without a runc version
  source: pkg/nodemodel/wellknownassets/runc.go FindRuncAsset
  at: containerd.version
  when: >-
    value != "" && !around.skipInstall && around.runc.version == "" && !["urlAmd64", "hashAmd64",
    "urlArm64", "hashArm64"].all(key, key in around.runc.packages.stated)
  message: containerd.version is {value}, but no runc version is set.
  remedy: Set containerd.runc.version.
  fires: 2.3.4
- refused: KOPS-297 kops has no checksum for the pinned runc version
  source: pkg/assets/builder.go findHash
  at: containerd
  when: >-
    value.version != "" && value.runc.version != "" && !value.skipInstall && size(limit.runc) > 0
    && !has_patch(value.runc.version, limit.runc) && spec.assets.fileRepository == ""
    && !["urlAmd64", "hashAmd64", "urlArm64", "hashArm64"].all(key, key in value.runc.packages.stated)
  place: runc.version
  message: >-
    kops {release} has no checksum for runc {value.runc.version}, and runc publishes none that kops
    can read.
  remedy: >-
    Remove containerd.version and containerd.runc to use the kops defaults, or set
    containerd.runc.version to {limit.runc[size(limit.runc) - 1]}.
  fires: {containerd: {version: 2.3.8, runc: {version: 1.4.4}}}
  quiet: {containerd: {version: 2.3.8, runc: {version: 1.4.2}}}
- refused: KOPS-295 gVisor is enabled on a non-worker instance group
  source: pkg/apis/kops/validation/validation.go validateContainerdConfig
  at: groups.*.containerd.gvisor
  when: value.enabled && group.role != "Node"
  message: '{group.label} enables gVisor, but its role is {group.role} instead of Node.'
  remedy: Move containerd.gvisor to an instance group with role Node.
  fires: {1.spec.containerd.gvisor: {enabled: true}}
  quiet: {1.spec.containerd.gvisor: {enabled: false}}
