// Gives each habit of typing to each option and argument of sbctl that takes a path, a key or an
// address. A new option or argument that takes a value fails here until one of the lists has it.
#include "cli/core/command_table.h"
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/programs/terminal.h"
#include "tests/support/services/postgres_fixture.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::SbctlRun;

namespace {

enum class Kind {
    /// The name of a secret. A path as Vault prints it means the secret.
    Name,
    /// Words to search for. A path as Vault prints it finds the secret.
    Search,
    /// A path that is taken letter by letter.
    Path,
    /// The beginning of paths.
    Prefix,
    /// What stands before the last slash of a path.
    Folder,
    Mount,
    Key,
    Address,
    /// Several addresses.
    Addresses
};

/// Keeps the tables short.
struct Text : QString
{
    Text(const char *text = "") : QString(QString::fromUtf8(text)) {}

    Text(const QByteArray &text) : QString(QString::fromUtf8(text)) {}

    Text(QString text) : QString(std::move(text)) {}
};

/// One option or argument in some commands.
struct Use
{
    Kind kind = Kind::Name;
    /// As in the help text.
    Text parameter = {};
    /// With commas between them.
    Text commands = {};
    /// Follows the command. `@` is the typed text, `CHANGE` and `READ` are open requests.
    Text words = {};
    /// A pattern for output that is also accepted for every habit.
    Text alsoAccepted = {};
};

const std::vector<Use> pathUses{
    {Kind::Name, "<name>", "change", "@ --generate PASSWORD --reason x"},
    {Kind::Name, "<name>", "read", "@ --reason x --timeout 1s"},
    {Kind::Name, "<name>", "delete", "@ --reason x"},
    {Kind::Name, "<left>", "compare", "@ crm/prod/api"},
    {Kind::Name, "<right>", "compare", "crm/prod/api @"},
    {Kind::Name, "<source>", "copy", "@ crm/prod/api PASSWORD --reason x --timeout 1s"},
    {Kind::Name, "<destination>", "copy", "crm/prod/api @ PASSWORD --reason x --timeout 1s"},
    {Kind::Name, "--also NAME", "change", "crm/prod/api --also @ --generate PASSWORD --reason x"},
    {Kind::Name, "--secret NAME", "change",
     "crm/prod/api --generate PASSWORD --secret @ --generate PASSWORD --reason x"},
    {Kind::Name, "--secret NAME", "run",
     "--secret @ --key PASSWORD --reason x --timeout 1s -- true"},
    {Kind::Name, "<name-or-id>", "show", "@"},
    {Kind::Name, "<secret>", "secret show,secret history,secret acknowledge", "@"},
    {Kind::Name, "<secret>", "secret set-due", "@ --by-rule"},
    {Kind::Name, "<secret>", "secret set-watch", "@ --on"},
    {Kind::Name, "--secret SECRET", "request list,audit,audit export", "--secret @"},
    {Kind::Search, "<text>", "secrets", "@"},
    {Kind::Search, "--search WORDS", "secrets,secret list,request list,inbox", "--search @"},
    {Kind::Path, "<secret>", "request patch", "vault @ --generate PASSWORD --reason x"},
    {Kind::Path, "<secret>", "request read", "vault @ --reason x"},
    {Kind::Path, "<secret>", "run", "vault @ --key PASSWORD --reason x --timeout 1s -- true"},
    {Kind::Path, "<secret>", "policy simulate", "vault @", "unseen_secret"},
    {Kind::Path, "--also SECRET", "request patch",
     "vault crm/prod/api --also @ --generate PASSWORD --reason x"},
    {Kind::Path, "--also SECRET", "request read", "vault crm/prod/api --also @ --reason x"},
    {Kind::Path, "--secret PATH", "request correct", "READ --secret @"},
    {Kind::Path, "--secret PATH", "value enter", "CHANGE --secret @",
     "You haven't been asked for that value"},
    {Kind::Prefix, "<folder>", "protect", "@ --approver approver@secret-broker.dev --dry-run",
     "policy “crm/prod”"},
    {Kind::Prefix, "<folder>", "unprotect", "@", "“crm/prod/” has no protection"},
    {Kind::Prefix, "--prefix TEXT", "secrets,secret list", "--prefix @"},
    {Kind::Prefix, "--prefix TEXT", "mapping add", "main crm --prefix @"},
    {Kind::Prefix, "--scope TEXT", "job discover", "vault --store eu --scope @"},
    {Kind::Prefix, "--scope KEY=VALUE", "grant add",
     "approver@secret-broker.dev developer --scope secret_ref_prefix=@"},
    {Kind::Prefix, "--match KEY=VALUE", "policy create",
     "new --workflow two --match secret_ref_prefix=@"},
    {Kind::Prefix, "--match KEY=VALUE", "policy update", "old --match secret_ref_prefix=@"},
    {Kind::Prefix, "--target KEY=VALUE,…", "environment set-targets",
     "crm/live --target provider_type=vault,secret_ref_prefix=@"},
    {Kind::Folder, "--kv-prefix PATH", "change", "db --kv-prefix @ --generate PASSWORD --reason x",
     "secret: +crm/prod/db\n"},
    {Kind::Folder, "--kv-prefix PATH", "read", "db --kv-prefix @ --reason x --timeout 1s",
     "in crm/prod/db\n"},
    {Kind::Folder, "--kv-prefix PATH", "run",
     "--secret db --kv-prefix @ --key PASSWORD --reason x --timeout 1s -- true",
     "in crm/prod/db\n"},
    {Kind::Folder, "--kv-prefix PATH", "request patch",
     "vault db --kv-prefix @ --generate PASSWORD --reason x"},
    {Kind::Folder, "--kv-prefix PATH", "request read", "vault db --kv-prefix @ --reason x"},
    {Kind::Folder, "--kv-prefix PATH", "policy simulate", "vault db --kv-prefix @",
     "unseen_secret"},
    {Kind::Folder, "--kv-prefix PATH", "request correct", "READ --secret db --kv-prefix @"},
    {Kind::Mount, "--kv-mount PATH", "change",
     "crm/prod/db --kv-mount @ --generate PASSWORD --reason x"},
    {Kind::Mount, "--kv-mount PATH", "read", "crm/prod/db --kv-mount @ --reason x --timeout 1s"},
    {Kind::Mount, "--kv-mount PATH", "run",
     "--secret crm/prod/db --kv-mount @ --key PASSWORD --reason x --timeout 1s -- true"},
    {Kind::Mount, "--kv-mount PATH", "request patch",
     "vault crm/prod/db --kv-mount @ --generate PASSWORD --reason x"},
    {Kind::Mount, "--kv-mount PATH", "request read,policy simulate",
     "vault crm/prod/db --kv-mount @ --reason x"},
    {Kind::Mount, "--kv-mount PATH", "request correct", "READ --kv-mount @"},
    {Kind::Mount, "--mount MOUNT", "store confirm-mount", "vault eu --mount @"},
};

std::vector<Use> keyUses()
{
    std::vector<Use> uses{
        {Kind::Key, "<key>", "change,read", "crm/prod/db @"},
        {Kind::Key, "<key>", "copy", "crm/prod/db crm/prod/api @"},
        {Kind::Key, "--key KEY", "copy", "crm/prod/db crm/prod/api --key @"},
        {Kind::Key, "--as KEY", "copy", "crm/prod/db crm/prod/api PASSWORD --as @"},
        {Kind::Key, "<text>", "secrets", "crm/prod/db @"},
        {Kind::Key, "--key KEY", "change,read", "crm/prod/db --key @"},
        {Kind::Key, "--key KEY", "request patch,request read", "vault crm/prod/db --key @"},
        {Kind::Key, "--key KEY", "request correct,value enter,value link", "CHANGE --key @"},
        {Kind::Key, "--key KEY", "request correct,reveal", "READ --key @"},
        {Kind::Key, "--key KEY", "run", "--secret crm/prod/db --key @ -- true"},
        {Kind::Key, "--env NAME=KEY", "run", "--secret crm/prod/db --env NAME=@ -- true"},
        {Kind::Key, "--env NAME=KEY", "run", "vault crm/prod/db --env NAME=@ -- true"},
        {Kind::Key, "--plain KEY", "workflow create,workflow update", "two --plain @"},
        {Kind::Key, "--plain KEY", "protect", "crm/prod/ --plain @"},
        {Kind::Key, "--remove-plain KEY", "workflow update", "two --remove-plain @"},
        {Kind::Key, "--without KEY", "request correct", "CHANGE --without @"}};
    for (const auto &[command, secret] :
         {std::pair("change", "crm/prod/db "), std::pair("request patch", "vault crm/prod/db "),
          std::pair("request correct", "CHANGE ")}) {
        for (const QByteArray option : {"--generate", "--value-stdin", "--remove", "--ask-link"})
            uses.push_back({Kind::Key, option + " KEY", command, secret + option + " @"});
        uses.push_back({Kind::Key, "--ask KEY=EMAIL", command,
                        secret + "--ask @=approver@secret-broker.dev"_ba});
        uses.push_back(
            {Kind::Address, "--ask KEY=EMAIL", command, secret + "--reason x --ask OTHER=@"_ba});
        // Here the text after the `=` is a file.
        uses.push_back({Kind::Key, "--value-file KEY=PATH", command, secret + "--value-file @"_ba,
                        "No such file"});
    }
    return uses;
}

const std::vector<Use> addressUses{
    {Kind::Addresses, "<email>", "user invite", "@"},
    {Kind::Addresses, "--approver EMAIL", "protect", "crm/prod/ --dry-run --approver @"},
    {Kind::Address, "<email>", "user add", "@ --service"},
    {Kind::Address, "<email>", "login", "@ --password-stdin"},
    {Kind::Address, "--email ADDRESS", "user update", "developer@secret-broker.dev --email @"},
    {Kind::Address, "<user>",
     "user disable,user enable,user erase-name,user unlock,user unlink,user "
     "reset-second-factor,token list,trust "
     "list,session list,report known-values",
     "@"},
    {Kind::Address, "<user>",
     "user link,grant add,grant remove,token create,token revoke,trust delete", "@ developer"},
    {Kind::Address, "<user>", "user update", "@ --name Ada"},
    {Kind::Address, "<user>", "user set-password", "@ --password-stdin"},
    {Kind::Address, "<user>", "trust add", "@ deploy --issuer https://127.0.0.1 --claim id=1"},
    {Kind::Address, "--user USER", "grant list", "--user @"},
    {Kind::Address, "--user USER", "session end", "--others --user @"},
    {Kind::Address, "--actor USER", "audit,audit export", "--actor @"},
    {Kind::Address, "--resource TYPE:NAME", "audit,audit export", "--resource user:@"},
    {Kind::Address, "--notify CHANNEL", "workflow create", "new --notify email:@"},
    {Kind::Address, "--notify CHANNEL", "workflow update", "two --notify email:@"},
    {Kind::Address, "--notify CHANNEL", "environment set-watch",
     "crm/live --max-age 9d --notify email:@"},
};

/// What takes none of the three. An entry has its command if another command has a path, a key or
/// an address under the same name.
QStringList otherParameters()
{
    return uR"(
        --accept REASON; --action ACTION; --agent-id AGENT; --alphabet CHARACTERS; --approvals N;
        --approver-group GROUP; --approver-role ROLE; --argocd-ca FILE; --argocd-project NAME;
        --ask-note TEXT; --ca-file FILE; --claim NAME=VALUE; --comment ID; --comment TEXT;
        --config KEY=VALUE; --correlation-id REQUEST; --count N; --cursor CURSOR; --cursor POSITION;
        --days NUMBER; --description TEXT; --due DATE; --due-within DURATION; --emergency-role ROLE;
        --env-file PATH; --environment ENVIRONMENT; --environment-id PROJECT/ENVIRONMENT;
        --for DURATION; --fresh-login DURATION; --further-group ROLE[=N]; --grace DURATION;
        --identity-file FILE; --interval DURATION; --issuer URL; --justification-hint TEXT;
        --justification-pattern REGEX; --keys-file FILE; --label KEY:VALUE; --label KEY=VALUE;
        --last-id ID; --length NUMBER; --limit N; --max-access DURATION; --max-age DURATION;
        --min-approvers N; --name TEXT; --namespace NAME; --not-before TIME; --on DATE; --order ID;
        --out FILE; --owner TEAM; --patience DURATION; --permission PERMISSION;
        --priority N; --project NAME; --project PROJECT; --provider PROVIDER; --reason TEXT;
        --remind-after DURATION; --request REQUEST; --request-id REQUEST; --request-ttl DURATION;
        --reveal-ttl DURATION; --role ROLE; --run COMMAND; --secret REF; --server URL; --since TIME;
        --store STORE; --text TEXT; --timeout DURATION; --tls-server-name NAME;
        --token-file FILE; --until TIME; --username NAME; --valid DURATION; --value-file PATH;
        --workflow WORKFLOW; --wrap-ttl-approved DURATION; --wrap-ttl-claimed DURATION;
        secret history --key KEY;
        --wrap-ttl-created DURATION; -f FILE; <agent-key>; <agent>; <application>; <command>;
        <file>; <group>; <job>; <mapping>; <new-name>; <policy>; <project/environment>; <project>;
        <provider>; <request>; <role>; <server>; <session>; <store>; <subject>; <token>; <trust>;
        <url>; <workflow>; role create <name>; token create <name>; trust add <name>;
        scim-token create <name>; scim-token revoke <name>; policy create <name>;
        workflow create <name>; project create <name>; environment create <name>;
        agent create <name>; argocd add <name>; role set-description <description>
        )"_s.simplified()
        .split(u"; "_s);
}

std::vector<Use> allUses()
{
    std::vector<Use> all;
    for (const std::vector<Use> &uses : {pathUses, keyUses(), addressUses}) {
        for (const Use &use : uses) {
            for (const QString &command : use.commands.split(u',')) {
                all.push_back(use);
                all.back().commands = command;
            }
        }
    }
    return all;
}

QStringList parametersOf(const cli::Command &command)
{
    QStringList parameters;
    for (const QString &name : command.positionals + command.optionalPositionals)
        parameters.append(u'<' + name + u'>');
    for (const std::vector<cli::Option> &options : {command.options, cli::globalOptions()}) {
        for (const cli::Option &option : options) {
            // The parser checks an option that has a list of words.
            if (!option.valueName.isEmpty() && cli::wordsOf(option).isEmpty())
                parameters.append(option.name + u' ' + option.valueName);
        }
    }
    return parameters;
}

struct Habit
{
    Text typed = {};
    /// A pattern for the output. Empty: the command does what it does for `crm/prod/db`.
    Text expected = {};
};

std::vector<Habit> habitsOf(Kind kind)
{
    const QString slash = u"|must not (begin|have|contain)|is not a valid secret name"_s;
    const QString path = u"“crm/prod/db”"_s;
    const QString folder = u"“crm/prod/”"_s;
    const QString bare = u"a single plain email address"_s;
    const QString asVault = kind == Kind::Path ? path : QString();
    const QString asList = kind == Kind::Addresses ? u"^0 "_s : bare;
    switch (kind) {
    case Kind::Search:
        return {
            {"secret/crm/prod/db"}, {"secret/data/crm/prod/db"}, {"secret/metadata/crm/prod/db"}};
    case Kind::Name:
    case Kind::Path:
        return {{"secret/crm/prod/db", asVault},
                {"secret/data/crm/prod/db", asVault},
                {"secret/metadata/crm/prod/db", asVault},
                {"/crm/prod/db", path + slash},
                {"./crm/prod/db", path + slash},
                {"crm\\prod\\db", path},
                {"crm/prod/db*", path}};
    case Kind::Prefix:
        return {{"secret/crm/prod/", folder},
                {"secret/data/crm/prod/", folder},
                {"secret/data/crm/prod/*", folder},
                {"crm/prod/*", folder},
                {"crm/prod/**", folder},
                {"/crm/prod/", folder},
                {"./crm/prod/*", folder},
                {"crm\\prod\\", folder}};
    case Kind::Folder:
        return {{"secret/crm/prod", path},
                {"secret/data/crm/prod", path},
                {"/crm/prod", path + slash},
                {"./crm/prod", path + slash},
                {"crm\\prod", path}};
    case Kind::Mount:
        return {{"secret/data", "^[1-6]|^125"}, {"/secret", "^[1-6]|^125"}};
    case Kind::Key:
        return {{"PASSWORD=hunter2", "^(2|125) .*remove it from your shell history"}};
    case Kind::Address:
    case Kind::Addresses:
        break;
    }
    const QString known = kind == Kind::Addresses ? u"NEW"_s : u"approver@secret-broker.dev"_s;
    return {{known + u',', asList},
            {known + u';', asList},
            {known + u", "_s + known, asList + u"|must be an email|colleague's email"_s},
            {u'<' + known + u'>', bare},
            {u"mailto:"_s + known, bare}};
}

} // namespace

class TestSbctlTypos : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<test::SbctlFixture> m_fixture;
    const QString m_admin = u"admin"_s;
    const QString m_developer = u"developer"_s;

    SbctlRun admin(const QString &line) { return m_fixture->runLine(m_admin, line); }

    SbctlRun developer(const QString &line) { return m_fixture->runLine(m_developer, line); }

    void sql(const QByteArray &text) { test::runSql(m_fixture->programs.databaseUrl(), text); }

    QString sqlValue(const QByteArray &text)
    {
        return test::sqlValue(m_fixture->programs.databaseUrl(), text);
    }

    static QString allOf(const SbctlRun &run) { return run.ending() + QString::fromUtf8(run.out); }

    SbctlRun runWith(const Use &use, const QString &typed)
    {
        const QString &command = use.commands;
        const bool isRequest =
            u"change read run copy delete reveal value request"_s.split(u' ').contains(
                command.section(u' ', 0, 0));
        const QString person = isRequest               ? m_developer
                               : command == u"inbox"_s ? u"approver"_s
                                                       : m_admin;
        QStringList words = (command + u' ' + use.words).split(u' ');
        for (QString &word : words) {
            if (word == u"CHANGE"_s || word == u"READ"_s) {
                const QString line = word == u"READ"_s ? u"read"_s : u"patch --generate PASSWORD"_s;
                word = developer(u"request %1 vault crm/prod/db --reason x -o json %2"_s.arg(
                                     line, word == u"READ"_s ? u"--key PASSWORD"_s : QString()))
                           .json()[u"id"]
                           .toString();
            } else if (const qsizetype at = word.indexOf(u'@');
                       at == 0 || (at > 0 && word.endsWith(u'@'))) {
                word.replace(at, 1, typed);
            }
        }
        words.replaceInStrings(u"NEW"_s, command == u"protect"_s ? u"approver@secret-broker.dev"_s
                                                                 : u"new@example.org"_s);
        // Save a mistyped rule anyway, so that the server's own warnings are printed too.
        if (!isRequest && command != u"protect" &&
            cli::findOption(cli::findCommand(words), u"--yes"_s) && !words.contains(u"--yes"))
            words.append(u"--yes"_s);
        return m_fixture->run(person, words, "a long enough password");
    }

    /// Removes what a command has saved, so that the next one meets the same server.
    void reset()
    {
        sql("DELETE FROM policy_rules WHERE name = 'new'; DELETE FROM environment_targets;"
            "DELETE FROM user_roles WHERE scope <> '{}'; DELETE FROM gitops_app_mappings;"
            "UPDATE secrets SET secret_ref = id::text WHERE status = 'unknown' AND secret_ref <> "
            "id::text");
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<test::SbctlFixture>(test::ProgramFixture::Environment{
            {u"SB_GITOPS_ENABLED"_s, u"true"_s},
            {u"SB_OUTBOUND_ALLOW"_s, u"127.0.0.0/8"_s},
            {u"SB_PUBLIC_URL"_s, u"https://broker.example.org"_s}});
        for (const QString &role : {m_admin, m_developer, u"approver"_s})
            m_fixture->login(role);
        sql(R"(
            INSERT INTO stores (provider_type, name, default_mount, auto_discover, last_discovery_at)
            VALUES ('vault', 'eu', 'secret', false, now());
            INSERT INTO discoveries (store_id, kv_mount, prefix, labels, not_listed, started_at)
            SELECT id, 'secret', '', '{}', '[]', now() FROM stores;
            INSERT INTO secrets (store_id, cluster_name, provider_type, secret_ref, provider_config, form, key_names, key_count, keys_known_at)
            SELECT id, name, provider_type, path, '{"kvMount": "secret"}', 'keys', E'PASSWORD\ncn=admin', 2, now()
            FROM stores, unnest(ARRAY['crm/prod/db', 'crm/prod/api', 'data/both', 'both', 'secret/data/crm/old', 'crm/old']) AS path;
            INSERT INTO secrets (store_id, cluster_name, provider_type, secret_ref, provider_config)
            SELECT id, name, provider_type, 'crm/unread', '{"kvMount": "secret"}' FROM stores)");
        for (const QString &line :
             {u"workflow create two --min-approvers 2"_s, u"project create crm"_s,
              u"environment create crm live"_s,
              u"policy create old --workflow two --match secret_ref_prefix=old/ --yes"_s})
            QCOMPARE(admin(line).exitCode, 0);
        VERIFY_MATCH(m_fixture
                         ->runLine(m_admin,
                                   u"argocd add main %1 --token-stdin"_s.arg(
                                       QString(m_fixture->server).replace(u"http:"_s, u"https:"_s)),
                                   "token")
                         .ending(),
                     u"^0 "_s);
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void testTableCoversEveryCommandParameter()
    {
        QStringList typed;
        QStringList typedNames;
        for (const Use &use : allUses()) {
            typed.append(use.commands + u' ' + use.parameter);
            typedNames.append(use.parameter);
        }
        const QStringList others = otherParameters();
        QStringList unlisted;
        QStringList unused = typed + others;
        for (const cli::Command &command : cli::commandTable()) {
            for (const QString &name : parametersOf(command)) {
                const QString whole = command.words.join(u' ') + u' ' + name;
                if (!typed.contains(whole) && !others.contains(whole) &&
                    (typedNames.contains(name) || !others.contains(name)))
                    unlisted.append(whole);
                unused.removeAll(whole);
                unused.removeAll(name);
            }
        }
        QVERIFY2(unlisted.isEmpty(), qPrintable(unlisted.join(u'\n')));
        QVERIFY2(unused.isEmpty(), qPrintable(unused.join(u'\n')));
    }

    void commonInputMistakesAreAcceptedOrExplained_data()
    {
        QTest::addColumn<int>("at");
        int at = 0;
        for (const Use &use : allUses())
            QTest::newRow(qPrintable(use.commands + u' ' + use.words)) << at++;
    }

    void commonInputMistakesAreAcceptedOrExplained()
    {
        QFETCH(const int, at);
        const Use use = allUses().at(static_cast<std::size_t>(at));
        const bool hasNames = use.kind == Kind::Name || use.kind == Kind::Search;
        const SbctlRun usual = hasNames ? runWith(use, u"crm/prod/db"_s) : SbctlRun();
        QVERIFY2(use.kind != Kind::Search || usual.out.contains("crm/prod/db"),
                 usual.out.constData());
        QStringList wrong;
        for (const Habit &habit : habitsOf(use.kind)) {
            const QByteArray countSecrets = "SELECT count(*) FROM secrets";
            const QString secrets = sqlValue(countSecrets);
            const SbctlRun run = runWith(use, habit.typed);
            const QString output = allOf(run);
            const auto says = [&](const QString &pattern) {
                return !pattern.isEmpty() &&
                       output.contains(QRegularExpression(
                           pattern, QRegularExpression::DotMatchesEverythingOption));
            };
            const bool isUsual =
                run.exitCode == usual.exitCode && sqlValue(countSecrets) == secrets &&
                !says(u"Did you mean|Could not find secret|The secret \\S+ does not exist( yet|, "
                      u"or)"_s) &&
                run.out.contains("crm/prod/db") == usual.out.contains("crm/prod/db");
            if (!says(use.alsoAccepted) &&
                (says(u"hunter2"_s) ||
                 !(habit.expected.isEmpty() ? isUsual : says(habit.expected))))
                wrong.append(habit.typed + u": "_s + output.left(400));
            reset();
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
        QCOMPARE(sqlValue("SELECT count(*) FROM users WHERE email ~ '[,;:<>]'"), u"0"_s);
        QCOMPARE(sqlValue("SELECT count(*) FROM access_requests r WHERE r::text LIKE '%hunter2%'"),
                 u"0"_s);
    }

    void existingNamesThatResembleTyposAreAccepted()
    {
        for (const auto &[typed, resolved] :
             {std::pair("secret/data/both", "data/both"),
              std::pair("secret/data/crm/old", "secret/data/crm/old")})
            QCOMPARE(admin(u"show -o json "_s + Text(typed)).json()[u"secret_ref"].toString(),
                     QString::fromUtf8(resolved));
        VERIFY_MATCH(developer(u"change crm/prod/db --generate cn=admin --reason x"_s).ending(),
                     u"(?s)^0 (?!.*“=”)"_s);
        VERIFY_MATCH(allOf(admin(u"secrets --search cn=admin"_s)), u"(?s)^0 .*crm/prod/db"_s);

        QCOMPARE(admin(u"user invite odd@example.org"_s).exitCode, 0);
        sql("UPDATE users SET email = 'odd@example.org,' WHERE email = 'odd@example.org'");
        for (const QString &line :
             {u"user update odd@example.org, --email odd@example.org, --name Odd"_s,
              u"protect crm/prod/ --dry-run --approver odd@example.org,"_s,
              u"change crm/prod/db --reason x --ask OTHER=odd@example.org,"_s,
              u"user update odd@example.org, --email odd@example.org"_s})
            VERIFY_MATCH((line.startsWith(u"change"_s) ? developer(line) : admin(line)).ending(),
                         u"^0 "_s);
    }

    void valueInKeyOptionIsRejectedEvenWithoutListPermission()
    {
        const QString token = m_fixture->runtimeDirectory(m_developer) + u"/narrow"_s;
        QCOMPARE(
            developer(u"token create me narrow --permission secret.request --token-file "_s + token)
                .exitCode,
            0);
        m_fixture->variables[u"SB_TOKEN_FILE"_s] = token;
        QStringList outputs;
        for (const char *line :
             {"change crm/prod/db --key K=hunter2", "read crm/prod/db --timeout 1s --key K=hunter2",
              "read crm/prod/db --timeout 1s --key =hunter2"})
            outputs.append(allOf(developer(Text(line) + u" --reason x"_s)));
        const SbctlRun literal =
            developer(u"request read vault crm/prod/db --key cn=admin --reason x"_s);
        const SbctlRun confirmed =
            developer(u"request read vault crm/prod/db --key cn=admin --reason x --yes"_s);
        m_fixture->variables.clear();
        for (const QString &output : std::as_const(outputs))
            VERIFY_MATCH(output, u"(?s)^2 (?!.*hunter2).*remove it from your shell history"_s);
        VERIFY_MATCH(literal.ending(), u"^6 sbctl: Warning: A key name contains “=”"_s);
        VERIFY_MATCH(confirmed.ending(), u"^0 sbctl: Warning: A key name contains “=”"_s);
    }

    void serverWarnsIfKeyNameAppearsToContainValue()
    {
        QFile file(m_fixture->runtimeDirectory(m_developer) + u"/value"_s);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("new") == 3 && file.flush());
        const SbctlRun made = developer(
            u"change crm/prod/db --reason x -o json --value-file a=b="_s + file.fileName());
        QVERIFY2(made.json()[u"warnings"].toArray().contains(u"value_in_key"_s),
                 qPrintable(allOf(made)));
    }

    void protectRejectsWildcardsInFolder()
    {
        const QString protect = u"protect --approver approver@secret-broker.dev --anyway "_s;
        VERIFY_MATCH(admin(protect + u"*/prod/"_s).ending(), u"^1 .*don't support wildcards"_s);
        VERIFY_MATCH(admin(protect + u"crm/prod/*"_s).ending(),
                     u"^1 .*“crm/prod/” \\(2 secrets\\)\\? \\("_s);
        VERIFY_MATCH(admin(protect + u"/new/"_s).ending(), u"^1 sbctl: The folder path .*“new/”"_s);
        VERIFY_MATCH(admin(protect + u"--dry-run secret/data/crm/prod/"_s).ending(),
                     u"(?s)^0 (?!.*(Covers no|Does not cover any))"_s);
    }

    void eachMistakeGetsSpecificErrorMessage()
    {
        for (const auto &[line, expected] :
             {std::pair("change crm/prd/db PASSWORD",
                        "^2 .*No agent has reported the secret “crm/prd/db”. Did you mean "
                        "“crm/prod/db”\\?\n[^-]*$"),
              std::pair("read crm/unread PASSWORD", "^2 .*No agent has responded, so the keys"),
              std::pair("read crm/prod/db PASWORD", "^2 .*Its keys are PASSWORD and cn=admin\\."),
              std::pair("show prod", "^5 .*Did you mean “crm/prod/api” or “crm/prod/db”\\?"),
              std::pair("secrets set crm/prod/db A=b", "^2 .*mean “sbctl change NAME \\[KEY"),
              std::pair("secrets get crm/prod/db", "^2 .*mean “sbctl read "),
              std::pair("secrets show crm/prod/db", "^2 .*mean “sbctl show NAME"),
              std::pair("request read valut crm/prod/db --reason x",
                        "Unknown provider type “valut”"),
              std::pair("secrets delete crm/prod/db", "^2 .*sbctl delete NAME"),
              std::pair("secrets list", "^2 .*mean “sbctl secrets "),
              std::pair("read crm/prod/db PASSWORD",
                        "^1 .*must not be blank. Specify it with --reason")})
            VERIFY_MATCH(developer(Text(line)).ending(), Text(expected));
    }

    void subcommandLikeWordIsUsedAsSearchTermIfSecretsMatch()
    {
        sql(R"(
            INSERT INTO secrets (store_id, cluster_name, provider_type, secret_ref, provider_config, form, key_names, key_count, keys_known_at)
            SELECT id, name, provider_type, 'mail/list', '{"kvMount": "secret"}', 'keys', 'DELETE_TOKEN', 1, now() FROM stores)");
        for (const QString &word : {u"list"_s, u"delete"_s}) {
            const SbctlRun run = developer(u"secrets "_s + word);
            VERIFY_MATCH(run.ending(), u"(?s)^0 .*Did you mean “sbctl .*Searching for “"_s);
            QVERIFY(run.out.contains("mail/list"));
            QCOMPARE(run.out, developer(u"secrets --search "_s + word).out);
        }
        QCOMPARE(developer(u"secrets delete mail/list"_s).exitCode, 2);
        VERIFY_MATCH(developer(u"secrets get"_s).ending(), u"(?s)^2 .*No secrets match"_s);
    }

    void slightlyWrongArgumentGetsSuggestedFix_data()
    {
        QTest::addColumn<QString>("expected");
        const QString suggestion = u"Did you mean “crm/prod/db”\\?"_s;
        QTest::newRow("change data/crm/prod/db PASSWORD") << suggestion;
        QTest::newRow("change data/crm/prod/db --generate PASSWORD --reason x") << suggestion;
        QTest::newRow("copy crm/prod/db crm/stage/ --reason x") << u"(?s)^1 .*“crm/stage/db”"_s;
        QTest::newRow("mapping add main team/checkout --prefix crm/") << u"^1 .*--namespace"_s;
        QTest::newRow("store show eu") << u"^5 .*type before the name: vault “eu”"_s;
    }

    void slightlyWrongArgumentGetsSuggestedFix()
    {
        QFETCH(const QString, expected);
        VERIFY_MATCH(admin(QString::fromUtf8(QTest::currentDataTag())).ending(), expected);
    }

    void readInCommandSubstitutionPromptsOnlyForRequiredReason()
    {
        const auto captured = [&](const QString &words) {
            return std::make_unique<test::Terminal>(
                u"/bin/sh"_s,
                QStringList{
                    u"-c"_s,
                    uR"(x=$("$0" read %1 PASSWORD --timeout 1s); echo "got [$x]")"_s.arg(words),
                    test::programPath(u"sbctl"_s)},
                m_fixture->environmentOf(m_developer));
        };
        const auto asking = captured(u"crm/prod/db"_s);
        QVERIFY2(asking->hasNext("Reason (your team may see it): "), asking->shown());
        asking->type("typed aside\n");
        QVERIFY2(asking->hasNext("Requested") && asking->hasNext("got []"), asking->shown());
        QCOMPARE(
            sqlValue("SELECT count(*) FROM access_requests WHERE justification = 'typed aside'"),
            u"1"_s);

        const auto unprompted = captured(u"--yes crm/prod/db"_s);
        QVERIFY2(unprompted->hasNext("--reason") && unprompted->hasNext("got []"),
                 unprompted->shown());

        for (
            const QString &line :
            {u"workflow create lax --require-justification no"_s,
             u"policy create lax --workflow lax --priority 900 --match secret_ref_prefix=crm/old --yes"_s})
            QCOMPARE(admin(line).exitCode, 0);
        const auto script = captured(u"crm/old"_s);
        QVERIFY2(script->hasNext("Requested") && script->hasNext("got []"), script->shown());
    }
};

QTEST_GUILESS_MAIN(TestSbctlTypos)
#include "tst_sbctl_typos.moc"
