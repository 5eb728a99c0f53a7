// A program with the Java client of openapi-generator. It logs in, lists requests, submits one and
// approves it. A second approval must fail with a readable error.
import java.util.Map;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.RequestsApi;
import org.openapitools.client.api.SessionsApi;
import org.openapitools.client.auth.HttpBearerAuth;
import org.openapitools.client.model.AccessRequest;
import org.openapitools.client.model.ApproveBody;
import org.openapitools.client.model.Login;
import org.openapitools.client.model.PatchRequest;
import org.openapitools.client.model.Problem;

public class Main {
    private static ApiClient client() {
        return new ApiClient().setBasePath(System.getenv("SB_SERVER"));
    }

    private static ApiClient logIn(String who) throws ApiException {
        Login login = new Login().email(System.getenv(who + "_EMAIL")).password(System.getenv(who + "_PASSWORD"));
        ApiClient client = client();
        HttpBearerAuth session = (HttpBearerAuth) client.getAuthentication("session");
        session.setBearerToken(new SessionsApi(client()).postAuthLogin(login).getToken());
        return client;
    }

    public static void main(String[] arguments) throws Exception {
        RequestsApi developer = new RequestsApi(logIn("DEVELOPER"));
        RequestsApi approver = new RequestsApi(logIn("APPROVER"));
        boolean isListed = !new SessionsApi(logIn("APPROVER")).getPermissions().isEmpty();
        AccessRequest made = developer.postRequests(new PatchRequest()
            .targetProviderType(PatchRequest.TargetProviderTypeEnum.FILE)
            .targetSecretRef("app/java")
            .justification("made by a program")
            .keyValues(Map.of("KEY", "value")), null);
        approver.postRequestsIdApprove(made.getId(), null, new ApproveBody());
        try {
            approver.postRequestsIdApprove(made.getId(), null, new ApproveBody());
        } catch (ApiException refusal) {
            Problem problem = Problem.fromJson(refusal.getResponseBody());
            System.out.println(isListed + " " + refusal.getCode() + " " + problem.getError());
        }
    }
}
