// AWS KMS as key service, against a server that checks every byte and the signature of each call.
#include "tests/server/kms/aws_fixture.h"

#include <QTest>

using namespace sb;
using namespace sb::test;
using core::ErrorCode;

class TestAwsKms : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void wrapsAndUnwraps();
    void malformedOrForeignKeyIdIsRejected_data();
    void malformedOrForeignKeyIdIsRejected();
    void awsErrorsMapToErrorCodes_data();
    void awsErrorsMapToErrorCodes();
    void throttledCallIsRetried();
};

void TestAwsKms::wrapsAndUnwraps()
{
    std::atomic<int> unsigned_ = 0;
    ScriptedHttpServer aws([&](const ScriptedRequest &request) {
        unsigned_ += isSigned(request, credentials()) ? 0 : 1;
        if (request.header("x-amz-target") == "TrentService.GenerateDataKey")
            return json(R"({"CiphertextBlob":")" + wrapped.toBase64() + R"(","KeyId":")" + arn +
                        R"(","Plaintext":")" + plaintext + "\"}");
        return json(R"({"EncryptionAlgorithm":"SYMMETRIC_DEFAULT","KeyId":")" + arn +
                    R"(","Plaintext":")" + plaintext + "\"}");
    });
    kms::AwsKms kms(settingsFor(aws), unhurried, clock_);
    QCOMPARE(kms.currentKeyId(), u"aws-kms:eu-central-1:alias/broker"_s);
    const auto made = kms.generateDataKey();
    QVERIFY(made);
    QCOMPARE(made->wrapped, wrapped);
    // The key id names the key itself, because an alias can point to another key later.
    QCOMPARE(made->keyId, u"aws-kms:eu-central-1:"_s + QString::fromLatin1(arn));
    const auto opened = kms.decryptDataKey(made->wrapped, made->keyId);
    QVERIFY(opened);
    QVERIFY(opened->view() == std::string(32, 'k'));
    const auto requests = aws.requests();
    QCOMPARE(requests.size(), 2U);
    QCOMPARE(unsigned_.load(), 0);
    QCOMPARE(requests[0].method, "POST"_ba);
    QCOMPARE(requests[0].target, "/"_ba);
    QCOMPARE(requests[0].header("content-type"), "application/x-amz-json-1.1"_ba);
    QCOMPARE(requests[0].body, R"({"KeyId":"alias/broker","KeySpec":"AES_256"})"_ba);
    QCOMPARE(requests[1].header("x-amz-target"), "TrentService.Decrypt"_ba);
    QCOMPARE(requests[1].body,
             R"({"CiphertextBlob":")" + wrapped.toBase64() + R"(","KeyId":")" + arn + "\"}");
}

void TestAwsKms::malformedOrForeignKeyIdIsRejected_data()
{
    QTest::addColumn<QString>("keyId");
    for (const char *id : {"", "fake:1", "aws-kms:", "aws-kms:eu-central-1",
                           "aws-kms:eu-central-1:", "aws-kms:EVIL.example/:key", "aws-kms:a.b:key",
                           "aws-kms:eu:ke\"y", "aws-kms:eu:key\n", "vault-transit:transit/broker"})
        QTest::addRow("%s", id) << QString::fromLatin1(id);
}

void TestAwsKms::malformedOrForeignKeyIdIsRejected()
{
    QFETCH(QString, keyId);
    ScriptedHttpServer aws([](const ScriptedRequest &) { return json("{}"); });
    kms::AwsKms kms(settingsFor(aws), unhurried, clock_);
    QCOMPARE(kms.decryptDataKey(wrapped, keyId).error().code, ErrorCode::InvalidValue);
    QVERIFY(aws.requests().empty());
}

void TestAwsKms::awsErrorsMapToErrorCodes_data()
{
    QTest::addColumn<int>("status");
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<bool>("isForeign");
    QTest::newRow("not this key's")
        << 400 << R"({"__type":"InvalidCiphertextException"})"_ba << true;
    QTest::newRow("another key's") << 400 << R"({"__type":"a.b#IncorrectKeyException"})"_ba << true;
    QTest::newRow("deleted") << 400 << R"({"__type":"NotFoundException"})"_ba << true;
    QTest::newRow("to be deleted") << 400 << R"({"__type":"KMSInvalidStateException"})"_ba << false;
    QTest::newRow("disabled") << 400 << R"({"__type":"DisabledException"})"_ba << false;
    QTest::newRow("denied") << 400 << R"({"__type":"AccessDeniedException"})"_ba << false;
    QTest::newRow("internal") << 500 << R"({"__type":"KMSInternalException"})"_ba << false;
    QTest::newRow("garbage") << 200 << "<html>"_ba << false;
    QTest::newRow("short key") << 200 << R"({"Plaintext":"AAAA"})"_ba << false;
    QTest::newRow("no key") << 200 << R"({"KeyId":"x"})"_ba << false;
    QTest::newRow("moved") << 307 << ""_ba << false;
}

void TestAwsKms::awsErrorsMapToErrorCodes()
{
    QFETCH(int, status);
    QFETCH(QByteArray, body);
    QFETCH(bool, isForeign);
    ScriptedHttpServer aws([&](const ScriptedRequest &) { return json(body, status); });
    // Only errors of the service are repeated until the time is up.
    kms::AwsKms kms(settingsFor(aws), status >= 500 ? quick : unhurried, clock_);
    QCOMPARE(kms.generateDataKey().error().code, ErrorCode::Unavailable);
    QCOMPARE(kms.decryptDataKey(wrapped, u"aws-kms:eu-central-1:k"_s).error().code,
             isForeign ? ErrorCode::InvalidValue : ErrorCode::Unavailable);
}

void TestAwsKms::throttledCallIsRetried()
{
    std::atomic<int> calls = 0;
    ScriptedHttpServer aws([&](const ScriptedRequest &) {
        if (++calls < 3)
            return json(R"({"__type":"ThrottlingException"})", 400);
        return json(R"({"Plaintext":")" + plaintext + "\"}");
    });
    kms::AwsKms kms(settingsFor(aws), unhurried, clock_);
    QVERIFY(kms.decryptDataKey(wrapped, u"aws-kms:eu-central-1:k"_s));
    QCOMPARE(calls.load(), 3);
}

QTEST_GUILESS_MAIN(TestAwsKms)
#include "tst_aws_kms.moc"
