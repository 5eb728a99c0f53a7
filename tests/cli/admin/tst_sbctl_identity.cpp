// Commands for users, tokens, roles and assignments.
#include "tests/cli/sbctl_fixture.h"
#include "tests/support/programs/terminal.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::SbctlFixture;
using test::SbctlRun;

class TestSbctlIdentity : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void adminCanAddListDisableAndUnlockUsers();
    void passwordsCanBeSetAndChanged();
    void erasingUserNamePromptsForConfirmationInTerminal();
    void rolesCanBeCreatedUpdatedAndDeleted();
    void scopedGrantsCanBeAddedListedAndRemoved();
    void apiTokensCanBeCreatedListedAndRevoked();
    void sessionsCanBeListedAndEnded();
    void scimTokensCanBeCreatedListedAndRevoked();
    void auditorCanFilterEventsByUserEmailOrId();
    void invalidArgumentsExitWithUsageError();

    void cleanupTestCase() { m_fixture.reset(); }

private:
    SbctlRun admin(const QStringList &words, const QByteArray &input = {})
    {
        return m_fixture->run(u"admin"_s, words, input);
    }

    QJsonObject object(const SbctlRun &run) { return run.json().toObject(); }

    std::unique_ptr<SbctlFixture> m_fixture;
};

void TestSbctlIdentity::initTestCase()
{
    m_fixture = std::make_unique<SbctlFixture>();
    for (const QString &role : {u"admin"_s, u"developer"_s})
        m_fixture->login(role);
}

void TestSbctlIdentity::adminCanAddListDisableAndUnlockUsers()
{
    const SbctlRun added = admin(
        {u"user"_s, u"add"_s, u"ada@example.org"_s, u"--name"_s, u"Ada"_s, u"-o"_s, u"json"_s});
    QVERIFY2(added.exitCode == 0, added.error.constData());
    const QByteArray password = object(added).value("password"_L1).toString().toLatin1();
    QCOMPARE(password.size(), 24);
    // The password is shown only once and appears in no list.
    const SbctlRun listed = admin({u"user"_s, u"list"_s});
    QVERIFY(listed.out.contains("ada@example.org"));
    QVERIFY(!listed.out.contains(password));
    const auto login = [&](const QByteArray &with) {
        return m_fixture
            ->run(u"ada"_s, {u"login"_s, u"ada@example.org"_s, u"--password-stdin"_s}, with)
            .exitCode;
    };
    const SbctlRun first = m_fixture->run(
        u"ada"_s, {u"login"_s, u"ada@example.org"_s, u"--password-stdin"_s}, password);
    QVERIFY2(first.exitCode == 0 && first.error.contains("sbctl passwd"), first.error.constData());
    const SbctlRun early = m_fixture->run(u"ada"_s, {u"request"_s, u"list"_s});
    QVERIFY2(early.exitCode == 4 && early.error.contains("sbctl passwd"), early.error.constData());
    QCOMPARE(admin({u"user"_s, u"disable"_s, u"Ada@example.org"_s}).exitCode, 0);
    QCOMPARE(m_fixture->run(u"ada"_s, {u"whoami"_s}).exitCode, 3);
    QCOMPARE(login(password), 3);
    QCOMPARE(admin({u"user"_s, u"enable"_s, object(added).value("id"_L1).toString()}).exitCode, 0);
    QCOMPARE(login(password), 0);
    for (int wrong = 0; wrong < 6; ++wrong)
        (void)login("a wrong password");
    QVERIFY(login(password) != 0);
    QCOMPARE(admin({u"user"_s, u"unlock"_s, u"ada@example.org"_s}).exitCode, 0);
    QCOMPARE(login(password), 0);
    QCOMPARE(admin({u"user"_s, u"unlock"_s, u"none@example.org"_s}).exitCode, 5);
    // The last administrator cannot be disabled.
    QCOMPARE(admin({u"user"_s, u"disable"_s, u"me"_s}).exitCode, 6);
    QCOMPARE(m_fixture->run(u"developer"_s, {u"user"_s, u"list"_s}).exitCode, 4);
}

void TestSbctlIdentity::passwordsCanBeSetAndChanged()
{
    const SbctlRun added = admin({u"user"_s, u"add"_s, u"bob@example.org"_s, u"--password-stdin"_s},
                                 "a given long password\n");
    QVERIFY2(added.exitCode == 0, added.error.constData());
    QVERIFY(!added.out.contains("password"));
    QCOMPARE(admin({u"user"_s, u"set-password"_s, u"bob@example.org"_s, u"--password-stdin"_s},
                   "another long password\n")
                 .exitCode,
             0);
    const auto login = [&](const QByteArray &with) {
        return m_fixture
            ->run(u"bob"_s, {u"login"_s, u"bob@example.org"_s, u"--password-stdin"_s}, with)
            .exitCode;
    };
    QCOMPARE(login("a given long password"), 3);
    QCOMPARE(login("another long password"), 0);

    // A weak password is rejected both at the prompt and in a script.
    test::Terminal prompt(test::programPath(u"sbctl"_s), {u"passwd"_s},
                          m_fixture->environmentOf(u"bob"_s));
    QVERIFY2(prompt.has("revoke your API tokens"), prompt.shown());
    QVERIFY2(prompt.has("Current password: "), prompt.shown());
    prompt.type("another long password\n");
    for (const char *question : {"New password: ", "New password again: "}) {
        QVERIFY2(prompt.has(question), prompt.shown());
        prompt.type("password1234\n");
    }
    QVERIFY2(prompt.exitCode() > 0 && prompt.has("too easy to guess"), prompt.shown());
    const SbctlRun scripted = m_fixture->runLine(u"bob"_s, u"passwd --password-stdin"_s,
                                                 "another long password\npassword1234\n");
    QVERIFY2(scripted.exitCode > 0 &&
                 scripted.error.contains("The new password is too easy to guess"),
             scripted.error.constData());

    QCOMPARE(admin({u"user"_s, u"set-password"_s, u"me"_s, u"--password-stdin"_s},
                   "another long password\n")
                 .exitCode,
             4);
}

void TestSbctlIdentity::erasingUserNamePromptsForConfirmationInTerminal()
{
    const QString email = u"former@example.org"_s;
    const QStringList erase{u"user"_s, u"erase-name"_s, email};
    QCOMPARE(admin({u"user"_s, u"add"_s, email, u"--service"_s}).exitCode, 0);
    QCOMPARE(admin(erase).exitCode, 6);
    QCOMPARE(admin({u"user"_s, u"disable"_s, email}).exitCode, 0);

    test::Terminal declined(test::programPath(u"sbctl"_s), erase,
                            m_fixture->environmentOf(u"admin"_s));
    QVERIFY2(declined.has("audit trail") && declined.has("[y/N]"), declined.shown());
    declined.type("\n");
    QVERIFY2(declined.exitCode() > 0 && declined.has("Nothing was changed."), declined.shown());

    const SbctlRun erased = admin(erase);
    QVERIFY2(erased.exitCode == 0 && erased.error.contains("audit trail"),
             erased.error.constData());
    QVERIFY(!admin({u"user"_s, u"list"_s}).out.contains("former@"));
}

void TestSbctlIdentity::rolesCanBeCreatedUpdatedAndDeleted()
{
    const SbctlRun made =
        admin({u"role"_s, u"create"_s, u"writers"_s, u"--description"_s, u"They write."_s,
               u"--permission"_s, u"secret.request"_s, u"--permission"_s, u"secret.list"_s});
    QVERIFY2(made.exitCode == 0, made.error.constData());
    QVERIFY(admin({u"role"_s, u"list"_s}).out.contains("writers"));
    QVERIFY(admin({u"role"_s, u"show"_s, u"writers"_s}).out.contains("They write."));
    QCOMPARE(admin({u"role"_s, u"set-description"_s, u"writers"_s, u"They list."_s}).exitCode, 0);
    QVERIFY(admin({u"role"_s, u"show"_s, u"writers"_s}).out.contains("They list."));
    QCOMPARE(admin({u"role"_s, u"set-description"_s, u"writers"_s, QString()}).exitCode, 0);
    QVERIFY(!admin({u"role"_s, u"show"_s, u"writers"_s}).out.contains("They list."));
    // Some terminals send an accent as a separate character.
    QCOMPARE(admin({u"role"_s, u"create"_s, u"caf\u00e9"_s}).exitCode, 0);
    QCOMPARE(admin({u"role"_s, u"show"_s, u"cafe\u0301"_s}).exitCode, 0);
    QCOMPARE(
        admin({u"role"_s, u"set-permissions"_s, u"writers"_s, u"--permission"_s, u"secret.list"_s})
            .exitCode,
        0);
    const auto permissions = [&] {
        return object(admin({u"role"_s, u"show"_s, u"writers"_s, u"-o"_s, u"json"_s}))
            .value("permissions"_L1)
            .toArray();
    };
    QCOMPARE(permissions(), QJsonArray{u"secret.list"_s});
    // A missing option must not remove permissions.
    QCOMPARE(admin({u"role"_s, u"set-permissions"_s, u"writers"_s}).exitCode, 2);
    QCOMPARE(permissions(), QJsonArray{u"secret.list"_s});
    QCOMPARE(admin({u"role"_s, u"set-permissions"_s, u"writers"_s, u"--none"_s}).exitCode, 0);
    QCOMPARE(permissions(), QJsonArray{});
    QCOMPARE(admin({u"role"_s, u"delete"_s, u"writers"_s}).exitCode, 0);
    const SbctlRun gone = admin({u"role"_s, u"show"_s, u"audtor"_s});
    QCOMPARE(gone.exitCode, 5);
    QVERIFY2(gone.error.contains("Could not find role “audtor”. Did you mean “auditor”?"),
             gone.error.constData());
    QCOMPARE(admin({u"role"_s, u"delete"_s, u"admin"_s}).exitCode, 6);
    const SbctlRun unknown =
        admin({u"role"_s, u"create"_s, u"x"_s, u"--permission"_s, u"secret.eat"_s});
    QCOMPARE(unknown.exitCode, 1);
    QVERIFY(unknown.error.contains("Unknown permission"));
}

void TestSbctlIdentity::scopedGrantsCanBeAddedListedAndRemoved()
{
    const SbctlRun made = admin({u"grant"_s, u"add"_s, u"developer@secret-broker.dev"_s,
                                 u"approver"_s, u"--scope"_s, u"environment=dev"_s, u"--scope"_s,
                                 u"secret_ref_prefix=a=b/"_s, u"-o"_s, u"json"_s});
    QVERIFY2(made.exitCode == 0, made.error.constData());
    QCOMPARE(object(made).value("scope"_L1).toObject(),
             (QJsonObject{{u"environment"_s, u"dev"_s}, {u"secret_ref_prefix"_s, u"a=b/"_s}}));
    const QString id = object(made).value("id"_L1).toString();
    const auto own = [&] {
        return m_fixture
            ->run(u"developer"_s, {u"grant"_s, u"list"_s, u"--user"_s, u"me"_s, u"-o"_s, u"json"_s})
            .json()
            .toArray()
            .size();
    };
    QCOMPARE(own(), 2);
    const QStringList approvers{u"grant"_s,    u"list"_s, u"--role"_s,
                                u"approver"_s, u"-o"_s,   u"json"_s};
    QCOMPARE(admin(approvers).json().toArray().size(), 2);
    const QJsonArray ofOne =
        admin(approvers + QStringList{u"--user"_s, u"developer@secret-broker.dev"_s})
            .json()
            .toArray();
    QCOMPARE(ofOne.size(), 1);
    QCOMPARE(ofOne.first()[u"id"].toString(), id);
    QVERIFY(admin({u"grant"_s, u"list"_s}).out.contains(id.toLatin1()));
    QCOMPARE(
        admin({u"grant"_s, u"remove"_s, u"developer@secret-broker.dev"_s, u"approver"_s}).exitCode,
        0);
    QCOMPARE(own(), 1);
    QCOMPARE(
        admin({u"grant"_s, u"remove"_s, u"developer@secret-broker.dev"_s, u"approver"_s}).exitCode,
        5);
    QCOMPARE(admin({u"grant"_s, u"remove"_s, id}).exitCode, 5);
    QCOMPARE(admin({u"grant"_s, u"add"_s, u"me"_s, u"approver"_s, u"--scope"_s, u"cluster=x"_s})
                 .exitCode,
             1);
    QCOMPARE(m_fixture->run(u"developer"_s, {u"grant"_s, u"add"_s, u"me"_s, u"admin"_s}).exitCode,
             4);
    const SbctlRun open = admin(
        {u"grant"_s, u"add"_s, u"me"_s, u"approver"_s, u"--scope"_s, u"secret_ref_prefix=shop"_s});
    QCOMPARE(open.exitCode, 0);
    QVERIFY2(open.error.startsWith("sbctl: Warning: The prefix “shop” also matches longer names"),
             open.error.constData());
}

void TestSbctlIdentity::apiTokensCanBeCreatedListedAndRevoked()
{
    QCOMPARE(admin({u"user"_s, u"add"_s, u"ci@example.org"_s, u"--service"_s}).exitCode, 0);
    QCOMPARE(admin({u"grant"_s, u"add"_s, u"ci@example.org"_s, u"auditor"_s}).exitCode, 0);
    QTemporaryDir dir;
    const QString path = dir.filePath(u"token"_s);
    const SbctlRun made =
        admin({u"token"_s, u"create"_s, u"ci@example.org"_s, u"nightly"_s, u"--valid"_s, u"7d"_s,
               u"--permission"_s, u"audit.read"_s, u"--token-file"_s, path, u"-o"_s, u"json"_s});
    QVERIFY2(made.exitCode == 0, made.error.constData());
    QFile file(path);
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QByteArray token = file.readAll();
    QVERIFY(token.startsWith("sbt_") && token.size() == 47);
    QCOMPARE(file.permissions() & (QFile::ReadGroup | QFile::ReadOther), QFile::Permissions());
    QVERIFY2(!made.out.contains("sbt_"), "it is in the file, not on the screen");
    // A failed call must not change the existing file.
    QCOMPARE(admin({u"token"_s, u"create"_s, u"ci@example.org"_s, u"other"_s, u"--permission"_s,
                    u"secret.eat"_s, u"--token-file"_s, path})
                 .exitCode,
             1);
    QCOMPARE(QFile(path).size(), token.size());
    const SbctlRun listed = admin({u"token"_s, u"list"_s, u"ci@example.org"_s});
    QVERIFY(listed.out.contains("nightly"));
    QVERIFY(!listed.out.contains("sbt_"));
    const SbctlRun revoked =
        admin({u"token"_s, u"revoke"_s, u"ci@example.org"_s, u"nightly"_s, u"-o"_s, u"json"_s});
    QVERIFY2(revoked.exitCode == 0, revoked.error.constData());
    QCOMPARE(object(revoked),
             (QJsonObject{{u"id"_s, object(made).value("id"_L1)}, {u"result"_s, u"revoked"_s}}));
    QVERIFY(!admin({u"token"_s, u"list"_s, u"ci@example.org"_s}).out.contains("nightly"));

    // The user's own token is printed once.
    const SbctlRun own =
        m_fixture->run(u"developer"_s, {u"token"_s, u"create"_s, u"me"_s, u"laptop"_s});
    QVERIFY2(own.exitCode == 0, own.error.constData());
    QVERIFY(own.out.contains("sbt_"));
    QVERIFY(own.error.contains("won't be shown again"));
    const QJsonObject shown =
        m_fixture->run(u"developer"_s, {u"token"_s, u"list"_s, u"me"_s, u"-o"_s, u"json"_s})
            .json()
            .toArray()
            .at(0)
            .toObject();
    QCOMPARE(shown.value("all_permissions"_L1), QJsonValue(false));
    QVERIFY(own.error.contains("has these permissions and won't gain any"));
    QVERIFY(own.error.contains("secret.request"));
    QCOMPARE(admin({u"token"_s, u"list"_s, u"developer@secret-broker.dev"_s}).exitCode, 4);
    const auto revoke = [&](const QStringList &which) {
        return m_fixture->run(u"developer"_s,
                              QStringList{u"token"_s, u"revoke"_s, u"me"_s} + which);
    };
    QCOMPARE(revoke({}).exitCode, 2);
    QCOMPARE(revoke({u"--all"_s}).exitCode, 0);
    QVERIFY(
        !m_fixture->run(u"developer"_s, {u"token"_s, u"list"_s, u"me"_s}).out.contains("laptop"));
}

void TestSbctlIdentity::scimTokensCanBeCreatedListedAndRevoked()
{
    QTemporaryDir dir;
    const QString path = dir.filePath(u"token"_s);
    const SbctlRun made =
        admin({u"scim-token"_s, u"create"_s, u"Entra ID"_s, u"--token-file"_s, path});
    QVERIFY2(made.exitCode == 0, made.error.constData());
    QFile file(path);
    QVERIFY(file.open(QIODevice::ReadOnly));
    QVERIFY(file.readAll().startsWith("sbs_"));
    QVERIFY(!made.out.contains("sbs_"));
    QVERIFY(object(admin({u"scim-token"_s, u"create"_s, u"Okta"_s, u"-o"_s, u"json"_s}))
                .value("token"_L1)
                .toString()
                .startsWith(u"sbs_"));
    QVERIFY(admin({u"scim-token"_s, u"list"_s}).out.contains("Entra ID"));
    QCOMPARE(admin({u"scim-token"_s, u"revoke"_s, u"Entra ID"_s}).exitCode, 0);
    QVERIFY(!admin({u"scim-token"_s, u"list"_s}).out.contains("Entra ID"));
    QCOMPARE(m_fixture->run(u"developer"_s, {u"scim-token"_s, u"create"_s, u"mine"_s}).exitCode, 4);
}

void TestSbctlIdentity::sessionsCanBeListedAndEnded()
{
    const auto run = [&](const QStringList &words) {
        return m_fixture->run(u"developer"_s, words);
    };
    const auto list = [&] {
        return run({u"session"_s, u"list"_s, u"-o"_s, u"json"_s}).json().toArray();
    };
    QCOMPARE(run({u"session"_s, u"end"_s, u"--others"_s}).exitCode, 0);
    const QJsonArray own = list();
    QCOMPARE(own.size(), 1);
    QCOMPARE(own[0][u"program"], QJsonValue(u"sbctl"_s));
    QCOMPARE(own[0][u"host"], QJsonValue(QSysInfo::machineHostName()));
    QVERIFY(own[0][u"is_current"].toBool());
    const QString id = own[0][u"id"].toString();
    QCOMPARE(run({u"session"_s, u"end"_s}).exitCode, 2);
    QCOMPARE(run({u"session"_s, u"end"_s, id, u"--others"_s}).exitCode, 2);
    QVERIFY(admin({u"session"_s, u"list"_s, u"developer@secret-broker.dev"_s})
                .out.contains(id.toLatin1()));
    const SbctlRun ended = admin({u"session"_s, u"end"_s, id.first(8), u"--user"_s,
                                  u"developer@secret-broker.dev"_s, u"-o"_s, u"json"_s});
    QVERIFY2(ended.exitCode == 0, ended.error.constData());
    QCOMPARE(object(ended), (QJsonObject{{u"id"_s, id}, {u"result"_s, u"ended"_s}}));
    QCOMPARE(run({u"whoami"_s}).exitCode, 3);
    m_fixture->login(u"developer"_s);
}

/// An auditor may not list users, but sees them in the audit trail.
void TestSbctlIdentity::auditorCanFilterEventsByUserEmailOrId()
{
    QTemporaryDir place;
    const QString token = place.filePath(u"token"_s);
    for (const QStringList &words :
         {QStringList{u"user"_s, u"add"_s, u"auditor@example.org"_s, u"--service"_s},
          QStringList{u"grant"_s, u"add"_s, u"auditor@example.org"_s, u"auditor"_s},
          QStringList{u"token"_s, u"create"_s, u"auditor@example.org"_s, u"t"_s, u"--token-file"_s,
                      token}}) {
        const SbctlRun done = admin(words);
        QVERIFY2(done.exitCode == 0, done.error.constData());
    }
    m_fixture->variables[u"SB_TOKEN_FILE"_s] = token;
    const auto audit = [&](const QString &option, const QString &value) {
        return m_fixture->run(
            u"auditor"_s, {u"audit"_s, option, value, u"--limit"_s, u"1"_s, u"-o"_s, u"json"_s});
    };
    const SbctlRun byMail = audit(u"--actor"_s, u"Admin@secret-broker.dev"_s);
    const SbctlRun bySuggestion = audit(u"--actor"_s, u"admn@secret-broker.dev"_s);
    const QString admin = byMail.json()[0][u"actor"].toString();
    const SbctlRun byId = audit(u"--actor"_s, admin.first(13));
    const SbctlRun resource = audit(u"--resource"_s, u"user:admin@secret-broker.dev"_s);
    m_fixture->variables.clear();
    QVERIFY2(admin.startsWith(u"user:"_s), byMail.error.constData());
    QCOMPARE(byId.json()[0][u"actor"].toString(), admin);
    QCOMPARE(resource.json()[0][u"resource"].toString(), admin);
    QCOMPARE(bySuggestion.exitCode, 5);
    QVERIFY2(bySuggestion.error.contains("Did you mean “admin@secret-broker.dev”?"),
             bySuggestion.error.constData());
}

void TestSbctlIdentity::invalidArgumentsExitWithUsageError()
{
    for (const QStringList &words :
         {QStringList{u"grant"_s, u"add"_s, u"me"_s, u"admin"_s, u"--scope"_s, u"dev"_s},
          QStringList{u"grant"_s, u"remove"_s, u"x"_s},
          QStringList{u"token"_s, u"create"_s, u"me"_s, u"x"_s, u"--valid"_s, u"366d"_s},
          // Secrets are not accepted as arguments.
          QStringList{u"user"_s, u"set-password"_s, u"me"_s, u"a new password"_s}})
        QCOMPARE(admin(words).exitCode, 2);
    QCOMPARE(m_fixture->run(u"stranger"_s, {u"role"_s, u"list"_s}).exitCode, 3);
}

QTEST_GUILESS_MAIN(TestSbctlIdentity)
#include "tst_sbctl_identity.moc"
