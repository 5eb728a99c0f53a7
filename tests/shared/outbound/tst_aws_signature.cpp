// AWS Signature Version 4 against the published vectors of the AWS test suite (AKIDEXAMPLE) and the
// example of the documentation (IAM ListUsers).
#include "shared/outbound/aws/signature.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

const QDateTime then(QDate(2015, 8, 30), QTime(12, 36), Qt::UTC);

aws::Credentials example()
{
    return {.accessKeyId = "AKIDEXAMPLE",
            .secretAccessKey =
                core::SecretBytes::copyOf("wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY")};
}

QByteArray header(const std::vector<std::pair<QByteArray, QByteArray>> &headers,
                  const QByteArray &name)
{
    for (const auto &[known, value] : headers) {
        if (known == name)
            return value;
    }
    return {};
}

} // namespace

class TestAwsSignature : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void endpointDependsOnRegion()
    {
        QCOMPARE(aws::endpointOf(u"kms"_s, u"eu-central-1"_s),
                 QUrl(u"https://kms.eu-central-1.amazonaws.com/"_s));
        QCOMPARE(aws::endpointOf(u"sts"_s, u"cn-north-1"_s),
                 QUrl(u"https://sts.cn-north-1.amazonaws.com.cn/"_s));
        QCOMPARE(aws::endpointOf(u"kms"_s, u"eusc-de-east-1"_s),
                 QUrl(u"https://kms.eusc-de-east-1.amazonaws.eu/"_s));
    }

    void matchesAwsTestSuite_data()
    {
        QTest::addColumn<QByteArray>("method");
        QTest::addColumn<QByteArray>("query");
        QTest::addColumn<QByteArray>("contentType");
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QByteArray>("signature");
        QTest::newRow("get-vanilla")
            << "GET"_ba
            << ""_ba
            << ""_ba
            << ""_ba
            << "5fa00fa31553b73ebf1942676e86291e8372ff2a2260956d9b8aae1d763fbf31"_ba;
        QTest::newRow("post-vanilla")
            << "POST"_ba
            << ""_ba
            << ""_ba
            << ""_ba
            << "5da7c1a2acd57cee7505fc6676e4e544621c30862966e37dddb68e92efbe5d6b"_ba;
        QTest::newRow("get-vanilla-query-order-key-case")
            << "GET"_ba
            << "Param2=value2&Param1=value1"_ba
            << ""_ba
            << ""_ba
            << "b97d918cfa904a5beff61c982a1b6f458b799221646efd99d3219ec94cdf2500"_ba;
        QTest::newRow("post-x-www-form-urlencoded")
            << "POST"_ba
            << ""_ba
            << "application/x-www-form-urlencoded"_ba
            << "Param1=value1"_ba
            << "ff11897932ad3f4e8b18135d722051e5ac45fc38421b1da7b9d196a0fe09473a"_ba;
    }

    void matchesAwsTestSuite()
    {
        QFETCH(QByteArray, method);
        QFETCH(QByteArray, query);
        QFETCH(QByteArray, contentType);
        QFETCH(QByteArray, body);
        QFETCH(QByteArray, signature);
        aws::Request request{
            .method = method, .host = "example.amazonaws.com", .path = "/", .body = body};
        for (const QByteArray &pair : query.split('&')) {
            if (!pair.isEmpty())
                request.query.emplace_back(pair.split('=')[0], pair.split('=')[1]);
        }
        if (!contentType.isEmpty())
            request.headers.emplace_back("Content-Type", contentType);
        const auto headers = aws::signatureOf(request, example(),
                                              {.region = "us-east-1", .service = "service"}, then);
        const QByteArray names =
            contentType.isEmpty() ? "host;x-amz-date"_ba : "content-type;host;x-amz-date"_ba;
        QCOMPARE(header(headers, "Authorization"),
                 "AWS4-HMAC-SHA256 Credential=AKIDEXAMPLE/20150830/us-east-1/service/"
                 "aws4_request, SignedHeaders=" +
                     names + ", Signature=" + signature);
        QCOMPARE(header(headers, "X-Amz-Date"), "20150830T123600Z"_ba);
    }

    void matchesAwsListUsersExample()
    {
        const aws::Request request{
            .method = "GET",
            .host = "iam.amazonaws.com",
            .path = "/",
            .query = {{"Version", "2010-05-08"}, {"Action", "ListUsers"}},
            .headers = {{"Content-Type", "application/x-www-form-urlencoded; charset=utf-8"}}};
        QCOMPARE(aws::canonicalRequest(request, example(), then),
                 "GET\n/\nAction=ListUsers&Version=2010-05-08\n"
                 "content-type:application/x-www-form-urlencoded; charset=utf-8\n"
                 "host:iam.amazonaws.com\nx-amz-date:20150830T123600Z\n\n"
                 "content-type;host;x-amz-date\n"
                 "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"_ba);
        const auto headers =
            aws::signatureOf(request, example(), {.region = "us-east-1", .service = "iam"}, then);
        QVERIFY(header(headers, "Authorization")
                    .endsWith("Signature="
                              "5d672d79c15b13162d9279b0855cfba6789a8edb4c82c400e06b5924a6f2b5d7"));
    }

    void signedHostMatchesHostHeader()
    {
        const auto hostOf = [](const QString &url) { return aws::hostOf(QUrl(url)); };
        QCOMPARE(hostOf(u"https://kms.example:443/"_s), "kms.example"_ba);
        QCOMPARE(hostOf(u"http://kms.example:80/"_s), "kms.example"_ba);
        QCOMPARE(hostOf(u"http://127.0.0.1:443/"_s), "127.0.0.1:443"_ba);
        QCOMPARE(hostOf(u"https://[::1]/"_s), "[::1]"_ba);
        QCOMPARE(hostOf(u"http://[::1]:4566/"_s), "[::1]:4566"_ba);
    }

    void sessionTokenIsIncludedInSignature()
    {
        aws::Credentials session = example();
        session.sessionToken = "a/token+of=one";
        const aws::Request request{.method = "POST", .host = "h", .path = "/"};
        const auto headers =
            aws::signatureOf(request, session, {.region = "r", .service = "s"}, then);
        QCOMPARE(header(headers, "X-Amz-Security-Token"), "a/token+of=one"_ba);
        QVERIFY(header(headers, "Authorization")
                    .contains("SignedHeaders=host;x-amz-date;x-amz-security-token,"));
    }

    /// Case and spacing of headers do not change the signature.
    void headersAreNormalised()
    {
        aws::Request one{
            .method = "GET", .host = "h", .path = "/", .headers = {{"My-Header", "a b"}}};
        aws::Request two = one;
        two.headers = {{"my-header", "  a   b "}};
        QCOMPARE(aws::canonicalRequest(one, example(), then),
                 aws::canonicalRequest(two, example(), then));
        two.headers = {{"my-header", "a c"}};
        QVERIFY(aws::canonicalRequest(one, example(), then) !=
                aws::canonicalRequest(two, example(), then));
    }
};

QTEST_APPLESS_MAIN(TestAwsSignature)
#include "tst_aws_signature.moc"
