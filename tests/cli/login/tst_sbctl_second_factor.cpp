// The second factor at a terminal, as a person uses it.
#include "tests/cli/sbctl_fixture.h"
#include "tests/support/fakes/authenticator_app.h"
#include "tests/support/programs/terminal.h"

#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

const QString developer = u"developer"_s;
const QString email = u"developer@secret-broker.dev"_s;

} // namespace

class TestSbctlSecondFactor : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SbctlFixture> m_fixture;

    std::unique_ptr<Terminal> open(const QStringList &words) const
    {
        return std::make_unique<Terminal>(programPath(u"sbctl"_s), words,
                                          m_fixture->environmentOf(developer), 100);
    }

    static void typeAtPrompt(Terminal &terminal, const QByteArray &question,
                             const QByteArray &typed)
    {
        if (!terminal.hasNext(question))
            qFatal("no question \"%s\" in: %s", question.constData(), terminal.shown());
        terminal.type(typed + '\n');
    }

    [[nodiscard]] QByteArray password() const { return m_fixture->passwordOf(developer).toUtf8(); }

    struct Enabled
    {
        AuthenticatorApp app;
        QByteArrayList recoveryCodes = {};
    };

    /// Types everything that sbctl asks for. The first code is wrong.
    [[nodiscard]] Enabled enable() const
    {
        const auto terminal = open({u"second-factor"_s, u"enable"_s});
        if (!terminal->has("revoke your API tokens"))
            qFatal("no notice about tokens in: %s", terminal->shown());
        typeAtPrompt(*terminal, "Your password: ", password());
        if (!terminal->hasNext("Or enter this key in the app: ") ||
            !terminal->has("Code from the app: "))
            qFatal("no key in: %s", terminal->shown());
        static const QRegularExpression key(u"key in the app: ([A-Z2-7 ]+)"_s);
        const QString shown = QString::fromUtf8(terminal->shown());
        Enabled enabled{.app = AuthenticatorApp(key.match(shown).captured(1).trimmed())};
        typeAtPrompt(*terminal, "Code from the app: ", "000000");
        typeAtPrompt(*terminal, "Code from the app: ", enabled.app.code());
        if (terminal->exitCode() != 0)
            qFatal("not enabled: %s", terminal->shown());
        static const QRegularExpression code(u"^  ([0-9A-Z]{4}(?:-[0-9A-Z]{4}){3})$"_s);
        for (const QString &line : terminal->lines()) {
            if (const auto match = code.match(line); match.hasMatch())
                enabled.recoveryCodes.append(match.captured(1).toLatin1());
        }
        return enabled;
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<SbctlFixture>(
            ProgramFixture::Environment{{u"SB_PUBLIC_URL"_s, u"https://broker.example"_s}});
        m_fixture->login(developer);
        m_fixture->login(u"admin"_s);
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void secondFactorCanBeEnabledUsedAndDisabled()
    {
        const Enabled enabled = enable();
        QCOMPARE(enabled.recoveryCodes.size(), 10);
        const SbctlRun status =
            m_fixture->run(developer, {u"second-factor"_s, u"status"_s, u"-o"_s, u"json"_s});
        QCOMPARE(status.json()[u"enabled"], QJsonValue(true));
        QCOMPARE(m_fixture->run(developer, {u"logout"_s}).exitCode, 0);

        {
            const auto login = open({u"login"_s, email});
            typeAtPrompt(*login, "Password for developer@secret-broker.dev: ", password());
            typeAtPrompt(*login, "or recovery code: ", "000000");
            typeAtPrompt(*login, "or recovery code: ", enabled.app.code(1));
            QVERIFY2(login->has("Logged in as " + email.toLatin1()), login->shown());
            QCOMPARE(login->exitCode(), 0);
            QVERIFY2(login->has("This code is incorrect", 0), login->shown());
            QVERIFY(!login->has(enabled.app.code(1), 0));
        }
        // Scripts send both.
        const QStringList fromStdin{u"login"_s, email, u"--password-stdin"_s};
        const SbctlRun both = m_fixture->run(
            developer, fromStdin, password() + '\n' + enabled.recoveryCodes.at(0) + '\n');
        QVERIFY2(both.exitCode == 0, both.error.constData());
        const SbctlRun wrong = m_fixture->run(developer, fromStdin, password() + "\n000000\n");
        QCOMPARE(wrong.exitCode, 3);

        const auto addKey = open({u"second-factor"_s, u"add-key"_s});
        typeAtPrompt(*addKey, "Your password: ", password());
        typeAtPrompt(*addKey, "or recovery code: ", enabled.recoveryCodes.at(2));
        QVERIFY2(addKey->has("https://broker.example/security-key#"), addKey->shown());
        QCOMPARE(addKey->exitCode(), 0);

        const auto disable = open({u"second-factor"_s, u"disable"_s});
        typeAtPrompt(*disable, "Your password: ", password());
        typeAtPrompt(*disable, "or recovery code: ", enabled.recoveryCodes.at(1));
        QVERIFY2(disable->exitCode() == 0, disable->shown());
        m_fixture->login(developer);
    }

    void adminCanResetSecondFactor()
    {
        (void)enable();
        const SbctlRun reset =
            m_fixture->run(u"admin"_s, {u"user"_s, u"reset-second-factor"_s, email});
        QVERIFY2(reset.exitCode == 0, reset.error.constData());
        m_fixture->login(developer);
    }
};

QTEST_GUILESS_MAIN(TestSbctlSecondFactor)
#include "tst_sbctl_second_factor.moc"
