// All sources of AWS credentials, and their refresh before they expire.
#include "shared/outbound/aws/credential_source.h"
#include "tests/server/kms/aws_fixture.h"

#include <atomic>
#include <thread>

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace sb;
using namespace sb::test;
using core::ErrorCode;

class TestAwsCredentials : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void sendsSessionToken();
    void readsSharedFileOnlyIfPrivate();
    void missingProfileFallsThroughUnlessExplicitlyNamed();
    void getsCredentialsFromWebIdentityToken();
    void getsCredentialsFromContainerEndpoint();
    void getsCredentialsFromInstanceMetadata();
    void errorIncludesReasonFromCredentialEndpoint_data();
    void errorIncludesReasonFromCredentialEndpoint();
    void failsWithoutCallingKmsIfCredentialsAreMissing();
    void cachedCredentialsAreUsedWhileRefreshFails();
    void rejectedCredentialsAreReloaded();
    void slowCredentialSourceTimesOut();
};

namespace {

/// The credentials that the key service received.
struct Seen
{
    bool isSigned = false;
    QByteArray session = {};
};

/// Decrypts once with these settings and returns the credentials of the call. Without credentials,
/// the call is repeated until its time is up.
Seen seenWith(const std::function<void(aws::CredentialSettings &)> &adjust,
              const QByteArray &session, const kms::CallTimes &times = unhurried)
{
    Seen seen;
    ScriptedHttpServer aws([&](const ScriptedRequest &request) {
        seen = {.isSigned = isSigned(request, credentials(session)),
                .session = request.header("x-amz-security-token")};
        return json(R"({"Plaintext":")" + plaintext + "\"}");
    });
    config::AwsKmsSettings settings = settingsFor(aws);
    adjust(settings.credentials);
    kms::AwsKms kms(std::move(settings), times, clock_);
    if (!kms.decryptDataKey(wrapped, u"aws-kms:eu-central-1:k"_s))
        return {};
    // The second call uses the cached credentials.
    (void)kms.decryptDataKey(wrapped, u"aws-kms:eu-central-1:k"_s);
    return seen;
}

void forgetKeys(aws::CredentialSettings &from)
{
    from.accessKeyId.clear();
    from.secretAccessKey.clear();
}

const QByteArray serviceResponse =
    R"({"Code":"Success","AccessKeyId":"AKIDEXAMPLE","SecretAccessKey":"a secret",)"
    R"("Token":"session","Expiration":"2099-01-01T00:00:00Z"})"_ba;

} // namespace

void TestAwsCredentials::sendsSessionToken()
{
    const Seen seen = seenWith(
        [](aws::CredentialSettings &from) { from.sessionToken = secretBytesOf("session"); },
        "session");
    QVERIFY(seen.isSigned);
    QCOMPARE(seen.session, "session"_ba);
}

void TestAwsCredentials::readsSharedFileOnlyIfPrivate()
{
    const QTemporaryDir dir;
    QFile file(dir.filePath(u"credentials"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("[default]\naws_access_key_id=OTHER\naws_secret_access_key = no\n"
               "[broker]\n  aws_access_key_id = AKIDEXAMPLE\naws_secret_access_key=a secret\n");
    file.close();
    const auto use = [&](aws::CredentialSettings &from) {
        forgetKeys(from);
        from.sharedFile = file.fileName();
        from.profile = u"broker"_s;
    };
    file.setPermissions(QFile::ReadOwner | QFile::ReadOther);
    QVERIFY(!seenWith(use, {}, quick).isSigned);
    file.setPermissions(QFile::ReadOwner);
    QVERIFY(seenWith(use, {}).isSigned);
}

/// Common on a machine with an instance role and an old credentials file.
void TestAwsCredentials::missingProfileFallsThroughUnlessExplicitlyNamed()
{
    const QTemporaryDir dir;
    QFile file(dir.filePath(u"credentials"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("[of-somebody]\naws_access_key_id=OTHER\naws_secret_access_key = no\n");
    file.close();
    file.setPermissions(QFile::ReadOwner);
    ScriptedHttpServer container(
        [](const ScriptedRequest &) { return ScriptedResponse{.body = serviceResponse}; });
    const auto use = [&](aws::CredentialSettings &from) {
        forgetKeys(from);
        from.sharedFile = file.fileName();
        from.containerUrl = container.url();
    };
    QVERIFY(seenWith(use, "session").isSigned);
    // A named profile is required, so the search ends there.
    const auto insist = [&](aws::CredentialSettings &from) {
        use(from);
        from.profile = u"broker"_s;
        from.isProfileNamed = true;
    };
    QVERIFY(!seenWith(insist, "session", quick).isSigned);
}

void TestAwsCredentials::getsCredentialsFromWebIdentityToken()
{
    const QTemporaryDir dir;
    QFile token(dir.filePath(u"token"_s));
    QVERIFY(token.open(QIODevice::WriteOnly));
    token.write("ey.token+\n");
    token.close();
    ScriptedHttpServer sts([](const ScriptedRequest &request) -> ScriptedResponse {
        if (request.body !=
            "Action=AssumeRoleWithWebIdentity&Version=2011-06-15&RoleArn=arn%3Aaws%3Aiam%3A%3A1%3A"
            "role%2Fbroker&RoleSessionName=sb&WebIdentityToken=ey.token%2B")
            return {.status = 400};
        return {.body = "<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult>"
                        "<Credentials><AccessKeyId>AKIDEXAMPLE</AccessKeyId><SecretAccessKey>a "
                        "secret</SecretAccessKey><SessionToken>session</SessionToken><Expiration>"
                        "2099-01-01T00:00:00Z</Expiration></Credentials>"
                        "</AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>"};
    });
    const Seen seen = seenWith(
        [&](aws::CredentialSettings &from) {
            forgetKeys(from);
            from.webIdentityTokenFile = token.fileName();
            from.roleArn = u"arn:aws:iam::1:role/broker"_s;
            from.roleSessionName = u"sb"_s;
            from.stsEndpoint = sts.url();
        },
        "session");
    QVERIFY(seen.isSigned);
    QCOMPARE(sts.requests().size(), 1U);
}

void TestAwsCredentials::getsCredentialsFromContainerEndpoint()
{
    ScriptedHttpServer container([](const ScriptedRequest &request) -> ScriptedResponse {
        if (request.target != "/v2/credentials/1" || request.header("authorization") != "proof")
            return {.status = 401};
        return {.body = serviceResponse};
    });
    const Seen seen = seenWith(
        [&](aws::CredentialSettings &from) {
            forgetKeys(from);
            from.containerUrl = QUrl(container.url().toString() + u"/v2/credentials/1"_s);
            from.containerToken = secretBytesOf("proof");
        },
        "session");
    QVERIFY(seen.isSigned);
    QCOMPARE(container.requests().size(), 1U);
}

void TestAwsCredentials::getsCredentialsFromInstanceMetadata()
{
    ScriptedHttpServer machine([](const ScriptedRequest &request) -> ScriptedResponse {
        if (request.method == "PUT" && request.target == "/latest/api/token" &&
            !request.header("x-aws-ec2-metadata-token-ttl-seconds").isEmpty())
            return {.body = "a session"};
        if (request.header("x-aws-ec2-metadata-token") != "a session")
            return {.status = 401};
        if (request.target == "/latest/meta-data/iam/security-credentials/")
            return {.body = "broker-role\n"};
        if (request.target == "/latest/meta-data/iam/security-credentials/broker-role")
            return {.body = serviceResponse};
        return {.status = 404};
    });
    const Seen seen = seenWith(
        [&](aws::CredentialSettings &from) {
            forgetKeys(from);
            from.metadataUrl = machine.url();
        },
        "session");
    QVERIFY(seen.isSigned);
    QCOMPARE(machine.requests().size(), 3U);
}

void TestAwsCredentials::errorIncludesReasonFromCredentialEndpoint_data()
{
    QTest::addColumn<QString>("source");
    QTest::addColumn<int>("status");
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<QString>("expectedError");
    QTest::newRow("Pod Identity")
        << u"container"_s << 400 << "Unauthorized Exception! EKS may not assume the role\n"_ba
        << u"EKS Pod Identity): status 400: Unauthorized Exception! EKS may not assume the role"_s;
    QTest::newRow("ECS") << u"container"_s << 400 << R"({"code":"Bad","message":"No such ID"})"_ba
                         << u"status 400: No such ID"_s;
    QTest::newRow("a quoted token") << u"container"_s << 401 << "ey.token has expired"_ba
                                    << u"status 401: (token) has expired"_s;
    QTest::newRow("credentials that are no JSON")
        << u"container"_s << 200 << "SecretAccessKey=a secret"_ba
        << u"the response did not include credentials"_s;
    QTest::newRow("machine") << u"machine"_s << 403 << "The service is disabled"_ba
                             << u"instance metadata service: status 403: The service is disabled"_s;
    QTest::newRow("STS") << u"STS"_s << 403
                         << "<ErrorResponse><Error><Code>AccessDenied</Code><Message>Not for "
                            "ey.token\nThe call was: POST</Message></Error></ErrorResponse>"_ba
                         << u"status 403: AccessDenied: Not for (token)"_s;
}

void TestAwsCredentials::errorIncludesReasonFromCredentialEndpoint()
{
    QFETCH(QString, source);
    QFETCH(int, status);
    QFETCH(QByteArray, body);
    QFETCH(QString, expectedError);
    ScriptedHttpServer refusing(
        [&](const ScriptedRequest &) { return ScriptedResponse{.status = status, .body = body}; });
    const QTemporaryDir dir;
    QFile token(dir.filePath(u"token"_s));
    QVERIFY(token.open(QIODevice::WriteOnly));
    token.write("ey.token\n");
    token.close();
    aws::Settings settings;
    aws::CredentialSettings &from = settings.credentials;
    // Every source that these settings name is the scripted server.
    from.metadataUrl = refusing.url();
    from.stsEndpoint = refusing.url();
    if (source == "STS"_L1)
        from.webIdentityTokenFile = token.fileName();
    if (source == "container"_L1) {
        from.containerUrl = refusing.url();
        from.containerTokenFile = token.fileName();
    }
    const outbound::HttpsClient client(outbound::everyNetwork());
    const auto found =
        aws::CredentialSource(settings, client).get(aws::CredentialSource::Clock::now() + 20s);
    QVERIFY(!found);
    QVERIFY2(found.error().message.endsWith(expectedError), qPrintable(found.error().message));
}

void TestAwsCredentials::failsWithoutCallingKmsIfCredentialsAreMissing()
{
    ScriptedHttpServer aws([](const ScriptedRequest &) { return json("{}"); });
    config::AwsKmsSettings settings = settingsFor(aws);
    forgetKeys(settings.credentials);
    kms::AwsKms kms(std::move(settings), quick, clock_);
    QCOMPARE(kms.generateDataKey().error().code, ErrorCode::Unavailable);
    QVERIFY(aws.requests().empty());
}

namespace {

QByteArray responseValidUntil(const QDateTime &end)
{
    return R"({"AccessKeyId":"AKIDEXAMPLE","SecretAccessKey":"a secret","Token":"session",)"
           R"("Expiration":")" +
           end.toUTC().toString(Qt::ISODate).toLatin1() + "\"}";
}

/// An AWS server that decrypts every key.
ScriptedResponse openKey(const ScriptedRequest & /*request*/)
{
    return json(R"({"Plaintext":")" + plaintext + "\"}");
}

config::AwsKmsSettings settingsFor(const ScriptedHttpServer &aws,
                                   const ScriptedHttpServer &container)
{
    config::AwsKmsSettings settings = settingsFor(aws);
    forgetKeys(settings.credentials);
    settings.credentials.containerUrl = container.url();
    return settings;
}

} // namespace

/// Cached credentials stay in use until they expire if the source returns no new ones. Other
/// callers do not wait while one call queries the source.
void TestAwsCredentials::cachedCredentialsAreUsedWhileRefreshFails()
{
    std::atomic<int> asked = 0;
    ScriptedHttpServer container([&](const ScriptedRequest &) -> ScriptedResponse {
        if (++asked > 1)
            return {.silent = true};
        return {.body = responseValidUntil(QDateTime::currentDateTimeUtc().addSecs(120))};
    });
    ScriptedHttpServer aws(openKey);
    kms::AwsKms kms(settingsFor(aws, container), {.oneTry = 10s, .deadline = 30s}, clock_);
    QVERIFY(kms.decryptDataKey(wrapped, u"aws-kms:eu-central-1:k"_s));
    std::atomic<bool> isDone = false;
    bool isGood = false;
    const std::jthread slow([&] {
        isGood = kms.decryptDataKey(wrapped, u"aws-kms:eu-central-1:k"_s).has_value();
        isDone = true;
    });
    QTRY_COMPARE(asked.load(), 2);
    QVERIFY(kms.decryptDataKey(wrapped, u"aws-kms:eu-central-1:k"_s));
    QVERIFY(!isDone);
    QTRY_VERIFY(isDone.load());
    QVERIFY(isGood);
    // After a failure the next calls do not query the source for a while.
    QVERIFY(kms.decryptDataKey(wrapped, u"aws-kms:eu-central-1:k"_s));
    QCOMPARE(asked.load(), 2);
}

void TestAwsCredentials::rejectedCredentialsAreReloaded()
{
    const QTemporaryDir dir;
    const QString path = dir.filePath(u"credentials"_s);
    const auto write = [&](const QByteArray &id) {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("[default]\naws_access_key_id=" + id + "\naws_secret_access_key=a secret\n");
        file.close();
        QVERIFY(file.setPermissions(QFile::ReadOwner | QFile::WriteOwner));
    };
    QByteArray good = "FIRST";
    ScriptedHttpServer aws([&](const ScriptedRequest &request) {
        if (!request.header("authorization").contains("Credential=" + good + '/'))
            return json(R"({"__type":"ExpiredTokenException"})", 400);
        return openKey(request);
    });
    config::AwsKmsSettings settings = settingsFor(aws);
    forgetKeys(settings.credentials);
    settings.credentials.sharedFile = path;
    write(good);
    kms::AwsKms kms(std::move(settings), unhurried, clock_);
    QVERIFY(kms.decryptDataKey(wrapped, u"aws-kms:eu-central-1:k"_s));
    good = "SECOND";
    // While the file still holds the old credentials, each call tries them once.
    const std::size_t before = aws.requests().size();
    QVERIFY(!kms.decryptDataKey(wrapped, u"aws-kms:eu-central-1:k"_s));
    QCOMPARE(aws.requests().size(), before + 1);
    write(good);
    QVERIFY(kms.decryptDataKey(wrapped, u"aws-kms:eu-central-1:k"_s));
}

/// The deadline of a call includes the time to fetch credentials.
void TestAwsCredentials::slowCredentialSourceTimesOut()
{
    ScriptedHttpServer container([](const ScriptedRequest &) -> ScriptedResponse {
        return {.body = serviceResponse, .delay = 1500ms};
    });
    ScriptedHttpServer aws(openKey);
    kms::AwsKms kms(settingsFor(aws, container), quick, clock_);
    QCOMPARE(kms.decryptDataKey(wrapped, u"aws-kms:eu-central-1:k"_s).error().code,
             ErrorCode::Unavailable);
    QVERIFY(aws.requests().empty());
}

QTEST_GUILESS_MAIN(TestAwsCredentials)
#include "tst_aws_credentials.moc"
