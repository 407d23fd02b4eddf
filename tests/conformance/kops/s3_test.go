package kops

import (
	"fmt"
	"html"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"reflect"
	"slices"
	"strings"
	"sync"
	"unsafe"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"k8s.io/kops/util/pkg/vfs"
)

// objectStore answers the S3 requests of kops in memory. Its buckets are as prepare.sh leaves them.
type objectStore struct {
	mutex   sync.Mutex
	region  string
	objects map[string][]byte
}

// installObjectStore gives kops an S3 client for the Region that makes no connection.
// kops asks for dual-stack endpoints, which rules out an endpoint setting.
func installObjectStore(region string) {
	vfs.Context = vfs.NewVFSContext()
	client := s3.New(s3.Options{
		Region:                     region,
		UsePathStyle:               true,
		Credentials:                aws.AnonymousCredentials{},
		RequestChecksumCalculation: aws.RequestChecksumCalculationWhenRequired,
		HTTPClient:                 &objectStore{region: region, objects: map[string][]byte{}},
	})
	field := reflect.ValueOf(vfs.Context).Elem().FieldByName("s3Context").Elem().FieldByName("clients")
	(*(*map[string]*s3.Client)(unsafe.Pointer(field.UnsafeAddr())))[region] = client
}

func (s *objectStore) Do(request *http.Request) (*http.Response, error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	response := httptest.NewRecorder()
	path, query := request.URL.Path, request.URL.Query()
	switch {
	case query.Has("location"):
		fmt.Fprintf(response, "<LocationConstraint>%s</LocationConstraint>", s.region)
	case query.Has("encryption"):
		fmt.Fprint(response, "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault>"+
			"<SSEAlgorithm>AES256</SSEAlgorithm></ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>")
	case query.Has("policyStatus"):
		fmt.Fprint(response, "<PolicyStatus><IsPublic>true</IsPublic></PolicyStatus>")
	case query.Has("list-type"):
		s.list(response, strings.TrimSuffix(path, "/")+"/", query.Get("prefix"), query.Get("delimiter"))
	case request.Method == http.MethodPut && request.Header.Get("X-Amz-Acl") == "public-read":
		response.WriteHeader(http.StatusBadRequest)
		fmt.Fprint(response, "<Error><Code>AccessControlListNotSupported</Code></Error>")
	case request.Method == http.MethodPut:
		s.objects[path] = []byte{}
		if request.Body != nil {
			s.objects[path], _ = io.ReadAll(request.Body)
		}
	case s.objects[path] == nil:
		response.WriteHeader(http.StatusNotFound)
		fmt.Fprint(response, "<Error><Code>NoSuchKey</Code></Error>")
	default:
		response.Write(s.objects[path])
	}
	return response.Result(), nil
}

func (s *objectStore) list(response io.Writer, bucket, prefix, delimiter string) {
	fmt.Fprint(response, "<ListBucketResult>")
	for _, path := range slices.Sorted(maps.Keys(s.objects)) {
		rest, matches := strings.CutPrefix(path, bucket+prefix)
		if matches && (delimiter == "" || !strings.Contains(rest, delimiter)) {
			fmt.Fprintf(response, "<Contents><Key>%s</Key></Contents>", html.EscapeString(prefix+rest))
		}
	}
	fmt.Fprint(response, "</ListBucketResult>")
}
