// What each refusal by AWS means for a job, and the cause that its message names.
#include "tests/agent/aws_fixture.h"

#include <QLocale>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;
using core::ErrorCode;

class TestAwsRefusals : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void awsErrorsMapToCodeAndMessage_data()
    {
        QTest::addColumn<QByteArray>("type");
        QTest::addColumn<QByteArray>("message");
        QTest::addColumn<int>("status");
        QTest::addColumn<ErrorCode>("code");
        QTest::addColumn<QString>("words");
        const auto row = [](const char *type, const char *message, ErrorCode code,
                            const QString &words, int status = 400) {
            QTest::addRow("%s %s", type, message)
                << QByteArray(type) << QByteArray(message) << status << code << words;
        };
        // The fault may pass.
        row("ThrottlingException", "Rate exceeded", ErrorCode::Unavailable, u"rate"_s);
        row("InternalServiceError", "", ErrorCode::Unavailable, u"InternalServiceError"_s, 500);
        row("ServiceUnavailable", "", ErrorCode::Unavailable, u"ServiceUnavailable"_s, 503);
        // The store waits for its operator.
        row("ExpiredTokenException", "", ErrorCode::StoreDown, u"expired"_s);
        row("UnrecognizedClientException", "", ErrorCode::StoreDown, u"eu-central-1"_s);
        row("InvalidSignatureException", "Credential should be scoped to a valid region.",
            ErrorCode::StoreDown, u"SB_AWS_REGION"_s);
        row("InvalidSignatureException", "The request signature does not match",
            ErrorCode::StoreDown, u"secret access key"_s);
        row("", "", ErrorCode::StoreDown, u"SB_AWS_ENDPOINT"_s, 403);
        row("", "a large call", ErrorCode::InvalidValue, u"413"_s, 413);
        // The request fails.
        row("AccessDeniedException", "User is not authorized to perform this", ErrorCode::Forbidden,
            u"secretsmanager:GetSecretValue"_s);
        row("AccessDeniedException", "Access to KMS is not allowed", ErrorCode::Forbidden,
            u"kms:Decrypt"_s);
        row("AccessDeniedException", "because no VPC endpoint policy allows the action",
            ErrorCode::Forbidden, u"An AWS VPC endpoint policy"_s);
        row("AccessDeniedException", "with an explicit deny in a resource-based policy",
            ErrorCode::Forbidden, u"Exempt the agent from the Deny"_s);
        row("DecryptionFailure", "", ErrorCode::InvalidValue, u"KMS key"_s);
        row("LimitExceededException", "", ErrorCode::InvalidValue, u"limit"_s);
        row("InvalidParameterException", "", ErrorCode::InvalidValue, u"GetSecretValue"_s);
    }

    void awsErrorsMapToCodeAndMessage()
    {
        QFETCH(QByteArray, type);
        QFETCH(QByteArray, message);
        QFETCH(int, status);
        QFETCH(ErrorCode, code);
        QFETCH(QString, words);
        AwsSecretsServer aws;
        crypto::SystemRandom random;
        agent::AwsProvider provider(settingsFor(aws), random);
        aws.intercept([&](const QByteArray &) {
            return AwsFault{.type = type, .message = message, .status = status};
        });
        const auto refused = provider.read({.secretRef = u"app"_s}, {});
        QVERIFY(!refused);
        QVERIFY2(refused.error().message.contains(words), qPrintable(refused.error().message));
        QCOMPARE(refused.error().code, code);
    }

    void signatureErrorReportsClockSkew_data()
    {
        QTest::addColumn<int>("minutes");
        QTest::addColumn<QString>("words");
        QTest::newRow("slow") << 10 << u"10 minutes slow"_s;
        QTest::newRow("fast") << -90 << u"90 minutes fast"_s;
        QTest::newRow("right") << 1 << u"secret access key"_s;
    }

    void signatureErrorReportsClockSkew()
    {
        QFETCH(int, minutes);
        QFETCH(QString, words);
        AwsSecretsServer aws;
        crypto::SystemRandom random;
        agent::AwsProvider provider(settingsFor(aws), random);
        const QDateTime theirs = QDateTime::currentDateTimeUtc().addSecs(minutes * 60);
        const QByteArray date =
            QLocale::c().toString(theirs, u"ddd, dd MMM yyyy hh:mm:ss 'GMT'"_s).toLatin1();
        aws.intercept([&](const QByteArray &) {
            return AwsFault{.type = "InvalidSignatureException",
                            .message = "Signature expired",
                            .headers = {{"Date", date}}};
        });
        const auto refused = provider.read({.secretRef = u"app"_s}, {});
        QVERIFY(!refused && agent::isStoreTrouble(refused.error()));
        QVERIFY2(refused.error().message.contains(words), qPrintable(refused.error().message));
    }

    void connectionErrorNamesRegion()
    {
        AwsSecretsServer aws;
        crypto::SystemRandom random;
        agent::AwsProvider provider(settingsFor(aws), random);
        aws.intercept(
            [](const QByteArray &) { return AwsFault{.kind = AwsFault::Kind::CutBefore}; });
        const auto refused = provider.read({.secretRef = u"app"_s}, {});
        QCOMPARE(refused.error().code, ErrorCode::Unavailable);
        QVERIFY(refused.error().message.contains("eu-central-1"_L1));
    }
};

QTEST_GUILESS_MAIN(TestAwsRefusals)
#include "tst_aws_refusals.moc"
