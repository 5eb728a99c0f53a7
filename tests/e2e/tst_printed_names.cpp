// Takes the name of each secret out of a mail, the inbox, the search and a report, and gives it to
// each command and to the form of sbctl. tst_submit and tst_web_pages do that for the other forms.
#include "shared/core/private_file.h"
#include "tests/support/broker/notified_workflows.h"
#include "tests/support/broker/secret_fixture.h"
#include "tests/support/fakes/smtp_server.h"
#include "tests/support/programs/program_fixture.h"
#include "tests/support/programs/terminal.h"
#include "tests/support/services/secret_rows.h"

#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

struct Secret
{
    QString store = {};
    QString mount = {};
    QString path = {};
    QString name = {};
    QString id = {};
    QString requestId = {};
};

} // namespace

class TestPrintedNames : public QObject
{
    Q_OBJECT

    std::vector<Secret> m_secrets{{u"eu"_s, u"team"_s, u"shop/db"_s, u"eu:team//shop/db"_s},
                                  {u"eu"_s, u"secret"_s, u"shop/db"_s, u"eu:shop/db"_s},
                                  {u"us"_s, u"secret"_s, u"shop/db"_s, u"us:shop/db"_s},
                                  {u"us"_s, u"secret"_s, u"shop/a:b"_s, u"us:shop/a%3Ab"_s}};
    QTemporaryDir m_folder;
    std::unique_ptr<test::SmtpServer> m_mail;
    std::unique_ptr<test::SecretFixture> m_fixture;

    /// Starts sbctl as the administrator, at a terminal that cuts nothing.
    std::unique_ptr<test::Terminal> start(const QString &line) const
    {
        constexpr unsigned short columns = 300;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"SB_SERVER"_s, m_fixture->application->url());
        environment.insert(u"SB_TOKEN_FILE"_s, m_folder.filePath(u"token"_s));
        environment.insert(u"XDG_CONFIG_HOME"_s, m_folder.path());
        return std::make_unique<test::Terminal>(test::programPath(u"sbctl"_s),
                                                QProcess::splitCommand(line), environment, columns);
    }

    QStringList shownBy(const QString &line) const
    {
        const auto terminal = start(line);
        if (terminal->exitCode() != 0)
            qFatal("%s: %s", qPrintable(line), terminal->shown());
        return terminal->lines();
    }

    /// Returns the word that a person would copy from the first of the lines that has one.
    static QString nameIn(const QStringList &lines)
    {
        static const QRegularExpression word(uR"(\S*shop/[^\s.]*)"_s);
        return word.match(lines.join(u'\n')).captured();
    }

    /// The commands must show or change this secret, and none of the others.
    void checkCommands(const Secret &secret)
    {
        for (const QString &command : {u"show "_s, u"secret show "_s, u"secret set-due --on 10d "_s,
                                       u"secret set-watch --off "_s}) {
            const QString shown = shownBy(command + secret.name + u" -o json"_s).join(u'\n');
            for (const Secret &each : m_secrets)
                QVERIFY2(shown.contains(each.id) == (&each == &secret), qPrintable(shown));
        }
        for (const QString &command : {u"request list --secret "_s, u"audit --secret "_s}) {
            const QString shown = shownBy(command + secret.name + u" -o json"_s).join(u'\n');
            for (const Secret &each : m_secrets)
                QVERIFY2(shown.contains(each.requestId) == (&each == &secret), qPrintable(shown));
        }
        QCOMPARE(start(u"secret history "_s + secret.name)->exitCode(), 0);
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_mail = std::make_unique<test::SmtpServer>(test::receiverIdentity().configuration);
        m_fixture = std::make_unique<test::SecretFixture>([this](config::ServerConfig &config) {
            test::allowReceivers(config);
            config.notifications.mail.url = QUrl(u"smtp://localhost:%1"_s.arg(m_mail->port()));
            config.notifications.mail.from = u"sb@example.org"_s;
        });
        test::setChannels(*m_fixture, u"email:ops@example.org"_s);
        QVERIFY(
            core::writePrivateFile(m_folder.filePath(u"token"_s), m_fixture->tokenOf(u"admin"_s)));
        for (const Secret &secret : m_secrets)
            m_fixture->sql(test::listedSecret(secret.store.toUtf8(), "vault", secret.path.toUtf8(),
                                              secret.mount.toUtf8()));
        m_fixture->sql("UPDATE stores SET default_mount = 'secret'");
        for (Secret &secret : m_secrets) {
            // The requests of one person would share a mail.
            const QString requester = u"dev%1"_s.arg(&secret - m_secrets.data());
            m_fixture->addUser(requester, {u"developer"_s});
            QJsonObject place = test::SecretFixture::inMount(secret.mount);
            place.insert(u"cluster_name"_s, secret.store);
            const QJsonValue made = m_fixture->submit(
                test::SecretFixture::patchOf(secret.path, {u"K"_s}, place), requester);
            secret.id = made[u"secret_id"].toString();
            secret.requestId = made[u"id"].toString();
        }
        QTRY_COMPARE(m_mail->mails().size(), m_secrets.size());
    }

    void cleanupTestCase()
    {
        m_fixture.reset();
        m_mail.reset();
    }

    void emailsListsAndReportsPrintSameSecretName()
    {
        QStringList mails;
        for (const test::ReceivedMail &mail : m_mail->mails())
            mails.append(QString::fromUtf8(mail.part("text/plain")));
        const QStringList inbox =
            shownBy(u"inbox"_s).join(u'\n').replace(u"\n  "_s, u" "_s).split(u'\n');
        const QStringList search = shownBy(u"secret list --search shop"_s).join(u' ').split(u' ');
        const QStringList report = shownBy(u"report requests"_s);
        for (const Secret &secret : m_secrets) {
            const QString requester = u"dev%1@"_s.arg(&secret - m_secrets.data());
            QCOMPARE(nameIn(mails.filter(requester)), secret.name);
            QCOMPARE(nameIn(inbox.filter(requester)), secret.name);
            QVERIFY2(search.contains(secret.name), qPrintable(search.join(u' ')));
            QCOMPARE(nameIn(report.filter(requester)), secret.name);
        }
    }

    void searchesAcceptPrintedName()
    {
        for (const Secret &secret : m_secrets) {
            const QString words = u" list -o json --search "_s + secret.name;
            QVERIFY(shownBy(u"secret"_s + words).join(u'\n').contains(secret.id));
            QVERIFY(shownBy(u"secrets -o json "_s + secret.name).join(u'\n').contains(secret.id));
            QVERIFY(shownBy(u"request"_s + words).join(u'\n').contains(secret.requestId));
        }
    }

    void commandsAcceptPrintedName()
    {
        for (const Secret &secret : m_secrets)
            checkCommands(secret);
    }

    void requestPatchDoesNotTreatPrintedNameAsNewPath()
    {
        for (const Secret &secret : m_secrets) {
            for (const QString &text : {secret.name, QString(secret.mount + u'/' + secret.path)}) {
                const auto patch = start(
                    u"request patch vault --cluster eu --generate K --justification x --yes "_s +
                    text);
                QVERIFY2(patch->exitCode() > 0, patch->shown());
            }
        }
        QCOMPARE(m_fixture->count("secrets"), 4);
    }

    void shortCommandsAcceptPrintedName()
    {
        for (const Secret &secret : m_secrets) {
            const QString words = secret.name + u" --reason x --yes "_s;
            const QString changed =
                shownBy(u"change "_s + words + u"--generate L -o json"_s).join(u'\n');
            for (const Secret &each : m_secrets)
                QVERIFY2(changed.contains(each.id) == (&each == &secret), qPrintable(changed));
            for (const QString &line :
                 {u"read %1 --key K"_s, u"run --secret %1 --key K -- true"_s}) {
                const auto waiting = start(line.arg(words));
                QVERIFY2(waiting->has("read K in " + secret.name.toUtf8() + '\r'),
                         waiting->shown());
            }
        }
        QCOMPARE(m_fixture->count("secrets"), 4);
    }

    void interactiveFormAcceptsPrintedName()
    {
        for (const Secret &secret : m_secrets) {
            const QByteArray name = secret.name.toUtf8();
            const auto form = start(u"request"_s);
            const std::vector<std::pair<QByteArray, QByteArray>> dialogue{
                {"What do you want to do?", "\n"},
                {"Secret:", name},
                {"Other secret: " + name, "\n"},
                {"Key (", "\n"},
                {"Reason", "look\n"},
                {"Secret:      " + name + '\r', ""}};
            for (const auto &[question, typedAnswer] : dialogue) {
                QVERIFY2(form->hasNext(question), form->shown());
                form->type(typedAnswer);
            }
        }
    }
};

QTEST_GUILESS_MAIN(TestPrintedNames)
#include "tst_printed_names.moc"
