package main

import (
	"context"
	"crypto/ed25519"
	"os"
	"path/filepath"
	"strings"

	"github.com/aws/aws-sdk-go-v2/service/ec2"
	"github.com/aws/aws-sdk-go-v2/service/ec2/types"
	"github.com/aws/aws-sdk-go-v2/service/ssm"
	ssmtypes "github.com/aws/aws-sdk-go-v2/service/ssm/types"
	"github.com/aws/smithy-go"
	"golang.org/x/crypto/ssh"

	api "github.com/weaveworks/eksctl/pkg/apis/eksctl.io/v1alpha5"
	"github.com/weaveworks/eksctl/pkg/awsapi"
)

// A provider answers what eksctl asks about the AMIs and SSH keys of node groups.
type provider struct {
	api.ClusterProvider
	cloud *cloud
}

func (p provider) EC2() awsapi.EC2 { return p.cloud }
func (p provider) SSM() awsapi.SSM { return parameterStore{} }
func (p provider) Region() string  { return p.cloud.config.Metadata.Region }

type parameterStore struct{ awsapi.SSM }

func (parameterStore) GetParameter(
	_ context.Context, _ *ssm.GetParameterInput, _ ...func(*ssm.Options),
) (*ssm.GetParameterOutput, error) {
	return &ssm.GetParameterOutput{
		Parameter: &ssmtypes.Parameter{Value: pointer("ami-0123456789abcdef0")},
	}, nil
}

func (c *cloud) DescribeImages(
	_ context.Context, _ *ec2.DescribeImagesInput, _ ...func(*ec2.Options),
) (*ec2.DescribeImagesOutput, error) {
	root := pointer("/dev/xvda")
	return &ec2.DescribeImagesOutput{Images: []types.Image{{
		ImageId: pointer("ami-0123456789abcdef0"), RootDeviceType: types.DeviceTypeEbs, RootDeviceName: root,
		BlockDeviceMappings: []types.BlockDeviceMapping{
			{DeviceName: root, Ebs: &types.EbsBlockDevice{Encrypted: pointer(false)}},
		},
	}}}, nil
}

// DescribeKeyPairs finds the key pairs that a config names, but none that eksctl imports.
func (c *cloud) DescribeKeyPairs(
	_ context.Context, input *ec2.DescribeKeyPairsInput, _ ...func(*ec2.Options),
) (*ec2.DescribeKeyPairsOutput, error) {
	name := input.KeyNames[0]
	if strings.HasPrefix(name, "eksctl-") || name == api.DefaultNodeSSHPublicKeyPath {
		return nil, &smithy.GenericAPIError{Code: "InvalidKeyPair.NotFound"}
	}
	return &ec2.DescribeKeyPairsOutput{KeyPairs: []types.KeyPairInfo{{KeyName: &name}}}, nil
}

func (c *cloud) ImportKeyPair(
	_ context.Context, _ *ec2.ImportKeyPairInput, _ ...func(*ec2.Options),
) (*ec2.ImportKeyPairOutput, error) {
	return &ec2.ImportKeyPairOutput{}, nil
}

// useHomeWithSSHKey switches to a home directory with the public key that the README asks for.
func useHomeWithSSHKey(home string) error {
	private := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	key, err := ssh.NewPublicKey(private.Public())
	if err != nil {
		return err
	}
	file := filepath.Join(home, strings.TrimPrefix(api.DefaultNodeSSHPublicKeyPath, "~"))
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return err
	}
	if err := os.WriteFile(file, ssh.MarshalAuthorizedKey(key), 0o600); err != nil {
		return err
	}
	return os.Setenv("HOME", home)
}
