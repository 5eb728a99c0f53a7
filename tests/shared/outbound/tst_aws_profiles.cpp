// Credentials from the profiles of AWS's tools: keys, programs, and roles of other accounts.
#include "shared/outbound/aws/credential_source.h"
#include "shared/process/setting_source.h"
#include "tests/support/fakes/scripted_http_server.h"
#include "tests/support/saved_forms.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using namespace sb::test;
using aws::CredentialSource;

namespace {

const QByteArray stsResponse =
    "<AssumeRoleResponse><AssumeRoleResult><Credentials><AccessKeyId>ASIAROLE</AccessKeyId>"
    "<SecretAccessKey>of the role</SecretAccessKey><SessionToken>session</SessionToken>"
    "<Expiration>2099-01-01T00:00:00Z</Expiration></Credentials></AssumeRoleResult>"
    "</AssumeRoleResponse>";

} // namespace

class TestAwsProfiles : public QObject
{
    Q_OBJECT

private:
    QTemporaryDir m_dir;

    void write(const QString &name, const QByteArray &content, bool isPrivate = true) const
    {
        QFile file(m_dir.filePath(name));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(content) == content.size());
        file.close();
        QVERIFY(file.setPermissions(QFile::ReadOwner | QFile::WriteOwner |
                                    (isPrivate ? QFile::Permissions() : QFile::ReadOther)));
    }

    /// Names all sources, so that nothing outside the test is asked.
    [[nodiscard]] aws::Settings settingsFor(const QString &profile, const QUrl &sts = {}) const
    {
        aws::Settings settings{.region = u"eu-central-1"_s};
        settings.credentials.sharedFile = m_dir.filePath(u"credentials"_s);
        settings.credentials.configFile = m_dir.filePath(u"config"_s);
        settings.credentials.profile = profile;
        settings.credentials.isProfileNamed = true;
        settings.credentials.roleSessionName = u"sb-agent"_s;
        settings.credentials.stsEndpoint = sts;
        settings.credentials.metadataUrl = {};
        return settings;
    }

    static core::Result<aws::Credentials> credentialsFrom(const aws::Settings &settings)
    {
        const outbound::HttpsClient client(outbound::everyNetwork());
        CredentialSource source(settings, client);
        return source.get(CredentialSource::Clock::now() + 5s);
    }

private Q_SLOTS:

    void cleanup()
    {
        QFile::remove(m_dir.filePath(u"config"_s));
        QFile::remove(m_dir.filePath(u"credentials"_s));
    }

    void commonEncodingsAndLineEndingsAreAccepted()
    {
        const QByteArray text =
            "[default]\naws_access_key_id = A\naws_secret_access_key = zürich\n";
        for (const QString &name : {u"config"_s, u"credentials"_s}) {
            cleanup();
            for (const auto &[form, bytes] : savedForms(text)) {
                write(name, bytes);
                const auto found = credentialsFrom(settingsFor(u"default"_s));
                QVERIFY2(found, form.constData());
                QCOMPARE(viewOf(found->secretAccessKey), "zürich"_ba);
            }
        }
    }

    void utf16WithoutAMarkIsRejected()
    {
        for (const QString &name : {u"config"_s, u"credentials"_s}) {
            cleanup();
            write(name, "[\0p\0]\0\n\0"_ba);
            const auto found = credentialsFrom(settingsFor(u"p"_s));
            QVERIFY(!found);
            QVERIFY2(found.error().message.contains(u"Save it as UTF-8."_s),
                     qPrintable(found.error().message));
        }
    }

    void credentialsFileOverridesConfigFile()
    {
        write(u"config"_s, "# of the team\n[default]\nregion = us-east-1\n\n[profile \"pay\"]\r\n"
                           "s3 =\n  aws_access_key_id = NESTED\n"
                           "aws_access_key_id = OLD\naws_secret_access_key = old\n");
        auto found = credentialsFrom(settingsFor(u"pay"_s));
        QVERIFY2(found, qPrintable(found ? QString() : found.error().message));
        QCOMPARE(found->accessKeyId, "OLD"_ba);
        // The credentials file takes precedence.
        write(u"credentials"_s, "[pay]\naws_access_key_id=NEW\naws_secret_access_key=a=b\n");
        found = credentialsFrom(settingsFor(u"pay"_s));
        QVERIFY(found);
        QCOMPARE(found->accessKeyId, "NEW"_ba);
        QVERIFY(found->secretAccessKey.view() == "a=b");
        QVERIFY(!credentialsFrom(settingsFor(u"nobody"_s)));
        write(u"config"_s, "[profile open]\naws_access_key_id=A\naws_secret_access_key=b\n", false);
        QVERIFY(credentialsFrom(settingsFor(u"open"_s)).error().message.contains("chmod"_L1));
    }

    /// Callers take NotFound for a secret that does not exist.
    void profileErrorsAreReportedAsUnavailable()
    {
        write(u"config"_s,
              "[profile sso]\nsso_session = company\n[profile role]\nrole_arn = r\nsource_profile "
              "= sso\n"
              "[profile open]\naws_access_key_id=A\naws_secret_access_key=b\n",
              false);
        for (const QString &name : {u"nobody"_s, u"sso"_s, u"role"_s, u"open"_s})
            QCOMPARE(credentialsFrom(settingsFor(name)).error().code, core::ErrorCode::Unavailable);
    }

    void credentialProcessProvidesKeys()
    {
        write(u"answer"_s, R"({"Version":1,"AccessKeyId":"PROGRAM","SecretAccessKey":"s",)"
                           R"("SessionToken":"t","Expiration":"2099-01-01T00:00:00Z"})");
        write(u"config"_s, "[profile a]\ncredential_process = /bin/cat \"" +
                               m_dir.filePath(u"answer"_s).toUtf8() +
                               "\"\n[profile b]\ncredential_process=/bin/false\n");
        const auto found = credentialsFrom(settingsFor(u"a"_s));
        QVERIFY2(found, qPrintable(found ? QString() : found.error().message));
        QCOMPARE(found->accessKeyId, "PROGRAM"_ba);
        QCOMPARE(found->sessionToken, "t"_ba);
        QVERIFY(credentialsFrom(settingsFor(u"b"_s)).error().message.contains("/bin/false"_L1));
    }

    void roleIsAssumedWithSourceProfileKeys()
    {
        write(u"credentials"_s, "[base]\naws_access_key_id=AKIDBASE\naws_secret_access_key=s\n");
        write(u"config"_s, "[profile pay]\nrole_arn = arn:aws:iam::2:role/broker\n"
                           "source_profile = base\nexternal_id = 7 7\n");
        ScriptedHttpServer sts([](const ScriptedRequest &request) -> ScriptedResponse {
            const bool isGood =
                request.body == "Action=AssumeRole&Version=2011-06-15&RoleArn=arn%3Aaws%3Aiam%3A%3A"
                                "2%3Arole%2Fbroker&RoleSessionName=sb-agent&ExternalId=7%207" &&
                request.header("authorization").contains("Credential=AKIDBASE/") &&
                request.header("authorization").contains("/eu-central-1/sts/aws4_request");
            return {.status = isGood ? 200 : 403, .body = isGood ? stsResponse : ""_ba};
        });
        const auto found = credentialsFrom(settingsFor(u"pay"_s, sts.url()));
        QVERIFY2(found, qPrintable(found ? QString() : found.error().message));
        QCOMPARE(found->accessKeyId, "ASIAROLE"_ba);
        QCOMPARE(found->sessionToken, "session"_ba);
    }

    void roleWithoutUsableSourceFailsWithCause_data()
    {
        QTest::addColumn<QByteArray>("lines");
        QTest::addColumn<QString>("words");
        QTest::newRow("no source") << ""_ba << u"source_profile"_s;
        QTest::newRow("a circle") << "source_profile = b\n"_ba << u"too many"_s;
        QTest::newRow("a code") << "source_profile = b\nmfa_serial = x\n"_ba << u"mfa_serial"_s;
    }

    void roleWithoutUsableSourceFailsWithCause()
    {
        QFETCH(QByteArray, lines);
        QFETCH(QString, words);
        write(u"config"_s, "[profile a]\nrole_arn = arn:1\n" + lines +
                               "[profile b]\nrole_arn = arn:2\nsource_profile = a\n");
        const auto found = credentialsFrom(settingsFor(u"a"_s));
        QVERIFY(!found);
        QVERIFY2(found.error().message.contains(words), qPrintable(found.error().message));
    }

    void regionComesFromEnvironmentOrProfile()
    {
        write(u"config"_s, "[default]\nregion = eu-west-3\n[profile pay]\nregion=eu-west-1\n");
        QProcessEnvironment environment;
        environment.insert(u"AWS_CONFIG_FILE"_s, m_dir.filePath(u"config"_s));
        environment.insert(u"AWS_SHARED_CREDENTIALS_FILE"_s, m_dir.filePath(u"credentials"_s));
        const auto region = [&] {
            process::SettingSource settings(environment);
            return aws::findRegion(settings, aws::readCredentialSettings(settings, u"sb"_s));
        };
        QCOMPARE(region(), u"eu-west-3"_s);
        environment.insert(u"AWS_PROFILE"_s, u"pay"_s);
        QCOMPARE(region(), u"eu-west-1"_s);
        environment.insert(u"AWS_DEFAULT_REGION"_s, u"us-east-2"_s);
        QCOMPARE(region(), u"us-east-2"_s);
        environment.insert(u"AWS_REGION"_s, u"us-west-2"_s);
        QCOMPARE(region(), u"us-west-2"_s);
    }
};

QTEST_GUILESS_MAIN(TestAwsProfiles)
#include "tst_aws_profiles.moc"
