// Silence never means yes: without a terminal or --yes, a likely mistake changes nothing.
#include "cli/core/confirmation.h"
#include "tests/cli/requests/parameter_site.h"
#include "tests/cli/text_checks.h"

#include <QFile>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlConfirmation : public QObject
{
    Q_OBJECT

    /// One run of a command without a terminal.
    struct Case
    {
        const char *command = nullptr;
        const char *concern = nullptr;
        const char *person = "admin";
        /// Prepares the concern, and returns the rest of the command line.
        std::function<QString()> arguments = {};
        QByteArray input = {};
        /// The exit code and the end of standard error.
        QString ending = uR"((?s)^6 .*If this is intended, add --yes\.\n$)"_s;
    };

    static constexpr int parameterCount = 80;
    /// For commands whose question is never about a likely mistake.
    static inline const QString goesAhead = u"^0 "_s;
    /// For commands that need more than an answer to go ahead.
    static inline const QString refuses = u"^[1-9]"_s;
    std::unique_ptr<ParameterSite> m_site;
    int m_usedNames = 0;
    QString m_folderRole;

    static QString nameAt(int index) { return u"/shop/test/P%1"_s.arg(index, 2, 10, QChar(u'0')); }

    /// Returns an existing parameter that no request has touched.
    QString freshName()
    {
        if (m_usedNames == parameterCount)
            qFatal("All parameters are used up");
        return nameAt(m_usedNames++);
    }

    /// Returns a parameter with the keys USER and PASSWORD, which no agent has reported yet.
    QString freshObject()
    {
        const QString name = freshName();
        m_site->parameters.put(name, R"({"USER":"shop","PASSWORD":"old"})");
        return name;
    }

    static QString keyOf(const QString &name) { return name.section(u'/', -1); }

    QString fileWith(const QByteArray &content)
    {
        QFile file(m_site->fixture.programs.filePath(QUuid::createUuid().toString(QUuid::Id128)));
        if (!file.open(QIODevice::WriteOnly) || file.write(content) != content.size())
            qFatal("Cannot write a file");
        return file.fileName();
    }

    QString submit(const char *person, const QString &line, const QByteArray &input = {})
    {
        return m_site->run(person, line + u" --reason OPS-1 -o json"_s, input)
            .json()[u"id"]
            .toString();
    }

    void carryOut(const char *requester, const QString &id)
    {
        m_site->run("approver", u"approve --set --yes "_s + id);
        m_site->run(requester, u"request watch "_s + id);
    }

    QString withComment(const QString &id)
    {
        m_site->run("sam", u"request comment --text Stop "_s + id);
        return id;
    }

    QString placeholderChange()
    {
        return m_site->change(freshName(),
                              {{u"key_values"_s, QJsonObject{{u"value"_s, u"changeme"_s}}}});
    }

    /// Returns a lock file that covers these types of store, for the person `locker`.
    QString lockFile(const QStringList &types)
    {
        QStringList places;
        for (const QString &type : types)
            places.append(
                u"{provider_type: %1, request: [d@example.org], approve: [d@example.org], approvals: 1}"_s
                    .arg(type));
        const QString key = QString::fromUtf8(m_site->run("locker", u"key show"_s).out).trimmed();
        return fileWith(u"{agent: %1=, people: {d@example.org: [%2]}, places: [%3]}"_s
                            .arg(QString(43, u'0'), key, places.join(u", "_s))
                            .toUtf8());
    }

    /// Counts what people have done. Looking up a secret's keys changes nothing.
    QString changeCount()
    {
        return sqlValue(m_site->fixture.programs.databaseUrl(),
                        "SELECT count(*) FROM audit_events WHERE actor LIKE 'user:%' AND action <> "
                        "'secret.inspect'") +
               QString::fromUtf8(m_site->run("locker", u"lock list"_s).out);
    }

    /// Runs a shell command at a terminal. `sbctl` is available as `$0`.
    std::unique_ptr<Terminal> shell(const QString &person, const QString &line)
    {
        return std::make_unique<Terminal>(
            u"/bin/bash"_s,
            QStringList{u"-o"_s, u"pipefail"_s, u"-c"_s, line, programPath(u"sbctl"_s)},
            m_site->fixture.environmentOf(person));
    }

    static std::function<QString()> fixed(const QString &text)
    {
        return [text] { return text; };
    }

    std::vector<Case> requestCases()
    {
        const QString typed = u" --value-stdin value --reason x"_s;
        return {
            {"change", "value problem", "developer", [=, this] { return freshName() + typed; },
             "changeme"},
            {"change", "oversized value", "developer", [=, this] { return freshName() + typed; },
             QByteArray(4097, 'a')},
            {"change", "whole JSON secret", "developer",
             [=, this] { return freshObject() + typed; }, "n3w"},
            {"change", "new JSON parameter", "developer",
             fixed(u"/shop/test/new --generate KEY --reason x"_s)},
            {"change", "similar key that no agent has reported yet", "developer",
             [this] { return freshObject() + u" --generate PASWORD --reason x -o json"_s; }},
            {"change", "similar key in another secret", "developer",
             [this] {
                 const QString first = freshName();
                 m_site->parameters.put(first, R"({"PASWORD":"old"})");
                 return u"%1 --also %2 --generate PASWORD --reason x"_s.arg(first, freshObject());
             }},
            {"change", "value problem in a folder", "developer",
             [this] {
                 return u"/shop/test/ --reason x --env-file "_s + fileWith("A=n3w\nB=changeme\n");
             }},
            {"request patch", "value problem", "developer",
             [=, this] { return u"aws-params "_s + freshName() + typed; }, "n3w "},
            {"request correct", "value problem", "developer",
             [this] { return m_site->change(freshName()) + u" --value-stdin value"_s; },
             "changeme"},
            {"request correct", "similar key", "developer",
             [this] {
                 return submit("developer", u"change --generate USER "_s + freshObject()) +
                        u" --generate PASWORD"_s;
             }},
            {"request undo", "part of a set", "developer",
             [this] {
                 const QStringList ids =
                     m_site->changeTogether({freshName(), u"/shop/test/added"_s});
                 carryOut("developer", ids[0]);
                 return ids[0] + u" --reason x"_s;
             }},
            {"copy", "new JSON parameter", "developer",
             [this] { return freshObject() + u" /shop/test/copied --key USER --reason x"_s; }},
            {"value enter", "value problem", "sam",
             [this] {
                 return submit("developer",
                               u"change --ask value=sam@example.org "_s + freshName()) +
                        u" --stdin"_s;
             },
             "changeme"},
            {"request read",
             "value in a key",
             "developer",
             fixed(u"aws-params /shop/test/P00 --key A=b --reason x"_s),
             {},
             refuses},
            {"reveal",
             "missing key",
             "developer",
             [this] {
                 const QString id = submit(
                     "developer", u"request read --key USER --key ABSENT --yes "_s + freshObject());
                 carryOut("developer", id);
                 return id;
             },
             {},
             uR"((?s)^5 .*If this is intended, add --yes\.\n$)"_s},
            {"read",
             "value in a key",
             "developer",
             fixed(u"/shop/test/P00 --key A=b --reason x"_s),
             {},
             refuses},
            {"run",
             "value in a key",
             "developer",
             fixed(u"--secret /shop/test/P00 --key A=b --reason x -- true"_s),
             {},
             refuses},
            {"delete",
             "unsupported store",
             "developer",
             [this] { return freshName() + u" --reason x"_s; },
             {},
             refuses},
        };
    }

    std::vector<Case> voteCases()
    {
        const auto commented = [this] { return withComment(m_site->change(freshName())); };
        const auto ended = [=] { return commented() + u" --reason no"_s; };
        return {
            {"approve", "comment", "approver", commented},
            {"approve", "value problem", "approver", [this] { return placeholderChange(); }},
            {"approve", "comment on another member of the set", "approver",
             [this] {
                 const QStringList ids = m_site->changeTogether({freshName(), freshName()});
                 withComment(ids[1]);
                 return ids[0];
             }},
            {"approve",
             "several requests",
             "approver",
             [=, this] { return commented() + u' ' + placeholderChange(); },
             {},
             refuses},
            {"request approve", "dangerous warning", "approver",
             [this] {
                 return submit("developer", u"change --yes --generate PASWORD "_s + freshObject());
             }},
            {"request emergency", "comment", "approver",
             [=, this] {
                 m_site->fixture.login(u"approver"_s);
                 return commented() + u" --reason down"_s;
             }},
            {"request review", "comment", "admin",
             [=, this] {
                 m_site->fixture.login(u"approver"_s);
                 const QString id = commented();
                 m_site->run("approver", u"request emergency --reason down --yes "_s + id);
                 return id + u" --comment fine"_s;
             }},
            {"reject", "none", "approver", ended, {}, goesAhead},
            {"request reject", "none", "approver", ended, {}, goesAhead},
            {"request cancel", "none", "developer", commented, {}, goesAhead},
        };
    }

    std::vector<Case> adminCases()
    {
        const auto after = [this](const QString &first, const QString &arguments) {
            return [=, this] {
                m_site->run("admin", first);
                return arguments;
            };
        };
        const QString inTest =
            u" --match provider_type=aws-params --match secret_ref_prefix=/shop/test/"_s;
        return {
            {"workflow create",
             "none",
             "admin",
             fixed(u"spare --min-approvers 0"_s),
             {},
             goesAhead},
            {"workflow delete",
             "none",
             "admin",
             after(u"workflow create unused"_s, u"unused"_s),
             {},
             goesAhead},
            {"workflow update", "weaker rule", "admin", fixed(u"standard --min-approvers 0"_s)},
            {"policy create", "weaker rule", "admin",
             fixed(u"open --priority 900 --workflow free"_s + inTest)},
            {"policy create", "mistyped path", "admin",
             fixed(
                 u"typo --workflow strict --match provider_type=aws-params --match secret_ref_prefix=/shop/prdo/"_s)},
            {"policy update", "weaker rule", "admin", fixed(u"production --workflow free"_s)},
            {"policy delete", "weaker rule", "admin", fixed(u"production"_s)},
            {"project activate", "none", "admin", fixed(u"shop"_s), {}, goesAhead},
            {"environment create", "none", "admin", fixed(u"shop dev --type dev"_s), {}, goesAhead},
            {"environment set-targets", "leaving production", "admin",
             fixed(u"shop/prod --target none"_s)},
            {"environment set-type", "leaving production", "admin",
             fixed(u"shop/prod --type dev"_s)},
            {"environment delete", "leaving production", "admin", fixed(u"shop/prod"_s)},
            {"grant add", "folder's role without a scope", "admin",
             [this] { return u"sam@example.org "_s + m_folderRole; }},
            {"user invite", "folder's role without a scope", "admin",
             [this] { return u"gus@example.org --role "_s + m_folderRole; }},
            {"protect",
             "mistyped path",
             "admin",
             fixed(u"eu:/shop/prdo/ --approver sam@example.org"_s),
             {},
             refuses},
            {"unprotect", "weaker rule", "admin", fixed(u"eu:/bank/"_s), {}, refuses},
            {"apply",
             "weaker rule",
             "admin",
             [this] {
                 return u"-f "_s + fileWith("workflows: [{name: strict, min_approvers: 0}]");
             },
             {},
             refuses},
            {"agent create", "unknown type of store", "admin",
             fixed(u"typo --provider valut --store us"_s)},
            {"agent revoke",
             "none",
             "admin",
             after(u"agent create old --provider vault --store us"_s, u"old"_s),
             {},
             goesAhead},
            {"store rename", "none", "admin", fixed(u"aws-params eu eu"_s), {}, goesAhead},
            {"store confirm-mount",
             "unsupported store",
             "admin",
             fixed(u"aws-params eu --mount kv"_s),
             {},
             refuses},
            {"user erase-name",
             "none",
             "admin",
             [this] {
                 m_site->run("admin", u"user add left@example.org --password-stdin"_s,
                             "a long enough password\n");
                 m_site->run("admin", u"user disable left@example.org"_s);
                 return u"left@example.org"_s;
             },
             {},
             goesAhead},
            {"lock add", "lost lock", "locker", [this] { return lockFile({u"file"_s}); }},
            {"lock remove", "lost lock", "locker", fixed(u"0000"_s)},
        };
    }

    std::vector<Case> allCases()
    {
        std::vector<Case> cases = requestCases();
        cases.append_range(voteCases());
        cases.append_range(adminCases());
        return cases;
    }

private Q_SLOTS:

    void initTestCase()
    {
        QStringList names{u"/shop/prod/DB"_s, u"/bank/PIN"_s};
        for (int index = 0; index < parameterCount; ++index)
            names.append(nameAt(index));
        m_site = std::make_unique<ParameterSite>(names);
        m_site->addSam();
        for (
            const QString &line :
            {u"workflow create free --min-approvers 0"_s,
             u"workflow create strict --min-approvers 2"_s,
             u"policy create production --priority 500 --workflow strict --match provider_type=aws-params --match secret_ref_prefix=/shop/prod/"_s,
             u"protect eu:/bank/ --approver approver@secret-broker.dev --approver admin@secret-broker.dev --yes"_s})
            m_site->run("admin", line);
        for (const QJsonValue role :
             m_site->run("admin", u"role list -o json"_s).json().toArray()) {
            if (role[u"name"].toString().contains(u"bank"))
                m_folderRole = role[u"id"].toString();
        }
        QVERIFY(!m_folderRole.isEmpty());
        m_site->run("locker", u"login developer@secret-broker.dev --password-stdin"_s,
                    m_site->fixture.passwordOf(u"developer"_s).toUtf8());
        m_site->run("locker", u"key create"_s);
        m_site->run("locker", u"lock add "_s + lockFile({u"file"_s, u"aws-sm"_s}));
    }

    void cleanupTestCase() { m_site.reset(); }

    void everyCommandThatCanAskHasACase()
    {
        QStringList missing;
        for (const sb::cli::Command &command : sb::cli::commandTable()) {
            if (sb::cli::findOption(&command, sb::cli::confirmOption))
                missing.append(command.words.join(u' '));
        }
        QVERIFY(missing.contains(u"approve"));
        for (const Case &each : allCases())
            missing.removeAll(QString::fromLatin1(each.command));
        QCOMPARE(missing, QStringList());
    }

    void scriptOnlyGoesAheadWithoutAConcern_data()
    {
        QTest::addColumn<int>("index");
        for (int index = 0; const Case &each : allCases())
            QTest::addRow("%s: %s", each.command, each.concern) << index++;
    }

    void scriptOnlyGoesAheadWithoutAConcern()
    {
        QFETCH(const int, index);
        const Case row = allCases().at(static_cast<std::size_t>(index));
        const QString line = QString::fromLatin1(row.command) + u' ' + row.arguments();
        const QString before = changeCount();
        VERIFY_MATCH(m_site->tryRun(row.person, line, row.input).ending(), row.ending);
        if (row.ending != goesAhead)
            QCOMPARE(changeCount(), before);
    }

    void yesPrintsTheConcernAndGoesAhead()
    {
        const SbctlRun sent = m_site->run(
            "developer", u"change --value-stdin value --reason x --yes -o json "_s + freshName(),
            "changeme");
        VERIFY_MATCH(sent.ending(), u"looks like a placeholder"_s);
        const QString id = withComment(sent.json()[u"id"].toString());
        VERIFY_MATCH(m_site->run("approver", u"approve --yes "_s + id).ending(), uR"(\| Stop)"_s);
        QCOMPARE(m_site->states({id}), u"done"_s);
    }

    void ordinaryPipelineNeedsNoYes()
    {
        const QString line = u"change /shop/test/brand-new --generate value"_s;
        const QStringList ids{submit("developer", line), submit("developer", line)};
        const QString shown = m_site->run("approver", u"approve "_s + ids[0]).ending();
        VERIFY_MATCH(shown, u"No agent has reported this secret"_s);
        VERIFY_MATCH(shown, u"also changes"_s);
        QCOMPARE(m_site->states(ids), u"done pending"_s);
    }

    void asksOnTheTerminalWhileInputOrOutputIsAPipe()
    {
        const QString change =
            uR"(printf changeme | "$0" change %1 --value-stdin value --reason x)"_s.arg(
                freshName());
        const QString log = fileWith({});
        const QString approve = uR"("$0" approve %1 </dev/null | cat >%2)"_s.arg(
            withComment(m_site->change(freshName())), log);
        for (const auto &[person, line, concern] :
             {std::tuple(u"developer"_s, change, u"placeholder"_s),
              {u"approver"_s, approve, u"| Stop"_s}}) {
            const QString before = changeCount();
            const auto declined = shell(person, line);
            VERIFY_SHOWS(declined, concern, u"[y/N]"_s);
            declined->type("maybe\n");
            VERIFY_SHOWS(declined, u"Enter y or n."_s, u"[y/N]"_s);
            declined->type("\n");
            QCOMPARE(declined->exitCode(), 1);
            QCOMPARE(changeCount(), before);

            const auto accepted = shell(person, line);
            VERIFY_SHOWS(accepted, concern, u"[y/N]"_s);
            accepted->type("y\n");
            QCOMPARE(accepted->exitCode(), 0);
            QCOMPARE_NE(changeCount(), before);
        }
        QFile output(log);
        QVERIFY(output.open(QIODevice::ReadOnly));
        const QByteArray logged = output.readAll();
        QVERIFY2(logged.contains("approved") && !logged.contains("[y/N]"), logged.constData());
    }

    void pipedVoteIsRefusedAfterANewComment()
    {
        const QString id = placeholderChange();
        const auto terminal = shell(u"approver"_s, uR"("$0" approve %1 | cat)"_s.arg(id));
        VERIFY_SHOWS(terminal, u"Value problem"_s, u"[y/N]"_s);
        withComment(id);
        terminal->type("y\n");
        VERIFY_SHOWS(terminal, u"new comment"_s, u"| Stop"_s, u"[y/N]"_s);
        terminal->type("n\n");
        QCOMPARE(terminal->exitCode(), 1);
        QCOMPARE(m_site->states({id}), u"pending"_s);
    }

    void copyStopsAtAProblemInTheRevealedValue()
    {
        const QString source = freshName();
        m_site->parameters.put(source, "changeme");
        const QString read = submit("developer", u"request read --key value "_s + source);
        carryOut("developer", read);
        const QString destination = freshName();
        VERIFY_MATCH(
            m_site
                ->tryRun("developer", u"copy %1 %2 --key value --reason x --request %3"_s.arg(
                                          source, destination, read))
                .ending(),
            u"(?s)^6 .*placeholder.*add --yes.*request a new read"_s);
        QVERIFY(m_site->run("developer", u"request list -o json --secret "_s + destination)
                    .json()
                    .toArray()
                    .isEmpty());
    }

    void lastApproverSeesWarningsOfApprovedMembers()
    {
        const QStringList names{freshName(), freshName()};
        const QStringList ids = m_site->changeTogether(names);
        m_site->run("admin", u"approve "_s + ids[0]);
        carryOut("developer", m_site->change(names[0]));
        const QString heading = u"For %1"_s.arg(names[0]);
        VERIFY_MATCH(
            m_site->tryRun("approver", u"approve "_s + ids[1]).ending(),
            u"(?s)^6 .*%1:\nsbctl: +Warning: .*overwrite.*With --yes, the request fails"_s.arg(
                heading));
        const auto terminal = m_site->open("approver", u"approve "_s + ids[1]);
        VERIFY_SHOWS(terminal, heading, u"overwrite"_s, u"[y/N]"_s);
        QCOMPARE(m_site->states(ids), u"voted pending"_s);
    }

    void scriptedVoteOnSeveralRequestsOnlyStopsAtAConcern()
    {
        const QStringList ids = m_site->changeTogether({freshName(), freshName(), freshName()});
        withComment(ids[2]);
        for (const QString &line : QStringList{u"--set "_s + ids[0], ids[0] + u' ' + ids[1]})
            VERIFY_MATCH(m_site->tryRun("approver", u"approve "_s + line).ending(),
                         uR"((?s)^6 .*Stop.*add --yes\.\n$)"_s);
        QCOMPARE(m_site->states(ids), u"pending pending pending"_s);
        const QString clean = m_site->changeTogether({freshName(), freshName()}).first();
        m_site->run("approver", u"approve --set "_s + clean);
        m_site->run("developer", u"request watch "_s + clean);
    }

    void revealStopsIfAPipeWouldLackARevealedKey()
    {
        const QString id =
            submit("developer", u"request read --key USER --key PASSWORD "_s + freshObject());
        carryOut("developer", id);
        m_site->run("developer", u"reveal --key USER "_s + id);
        VERIFY_MATCH(m_site->tryRun("developer", u"reveal "_s + id).ending(), u"(?s)^6 .*: USER"_s);
        QCOMPARE(m_site->run("developer", u"reveal --yes "_s + id).out, "PASSWORD=old\n"_ba);
    }

    void voteThatFailsItsRequestExitsWith1()
    {
        for (const bool isSet : {false, true}) {
            const QString name = freshName();
            const QString id =
                isSet ? m_site->changeTogether({name, freshName()}).first() : m_site->change(name);
            carryOut("developer", m_site->change(name));
            const SbctlRun vote = m_site->tryRun("approver", u"approve --set --yes "_s + id);
            VERIFY_MATCH(vote.ending(), uR"((?s)^1 .*Request \w+ failed\. \w)"_s);
            QCOMPARE(m_site->states({id}), u"failed"_s);
        }
    }

    void importStopsAtKeysThatChangedSinceTheyWereRevealed()
    {
        const QString object = freshObject();
        const QString plain = freshName();
        for (const auto &[name, key] : {std::pair(object, u"PASSWORD"_s), {plain, u"value"_s}}) {
            const QString read = submit("developer", u"request read --key %1 %2"_s.arg(key, name));
            carryOut("developer", read);
            m_site->run("developer", u"reveal "_s + read);
            carryOut("admin", submit("admin", u"change --generate %1 %2"_s.arg(key, name)));
        }
        const QString file = u" --reason x --env-file "_s + fileWith("USER=cart\nPASSWORD=old\n");
        const QString pending = submit("developer", u"change --generate USER "_s + object);
        const QString folderFile =
            fileWith(u"%1=n3w\n%2=old\n"_s.arg(keyOf(freshName()), keyOf(plain)).toUtf8());
        for (const QString &line :
             QStringList{u"change "_s + object + file,
                         u"change %1 --also %2"_s.arg(freshObject(), object) + file,
                         u"request correct "_s + pending + file,
                         u"change /shop/test/ --reason x --env-file "_s + folderFile}) {
            const QString before = changeCount();
            VERIFY_MATCH(m_site->tryRun("developer", line).ending(),
                         u"(?s)^6 .*Warning: Someone else .*To keep the newer values"_s);
            QCOMPARE(changeCount(), before);
        }
        // Only keys that come from the file count.
        m_site->run("developer", u"change --generate PASSWORD "_s + object + file);
        m_site->run("developer", u"change --yes "_s + object + file);
    }

    void reasonWithAValueIsNeverSent()
    {
        const QString reason = u" --reason \"The vendor sent s3cr3t-t0ken\""_s;
        const QString file = fileWith(
            u"%1=n3w\n%2=s3cr3t-t0ken\n"_s.arg(keyOf(freshName()), keyOf(freshName())).toUtf8());
        const QString ofSet = u"change /shop/test/ --env-file "_s + file;
        const QString before = changeCount();
        for (const auto &[person, line] :
             {std::pair("developer", ofSet),
              {"developer",
               u"change %1 --also %2 --value-stdin value"_s.arg(freshName(), freshName())},
              {"locker", u"request patch file locked --value-stdin KEY"_s}}) {
            VERIFY_MATCH(
                m_site->tryRun(person, line + reason + u" --yes"_s, "s3cr3t-t0ken").ending(),
                u"(?s)^1 .*The reason contains one of the new values"_s);
            QCOMPARE(changeCount(), before);
        }
        const auto terminal = m_site->open("developer", ofSet);
        VERIFY_SHOWS(terminal, u"Reason (your team may see it):"_s);
        terminal->type("It's s3cr3t-t0ken\n");
        VERIFY_SHOWS(terminal, u"The reason contains"_s, u"Reason (your team may see it):"_s);
        QCOMPARE(changeCount(), before);
        terminal->type("OPS-1\n");
        QCOMPARE(terminal->exitCode(), 0);
    }

    void undoCoversTheWholeSetUnlessOnlyIsGiven()
    {
        const QStringList ids = m_site->changeTogether({freshName(), freshName()});
        carryOut("developer", ids[0]);
        for (const auto &[option, size] :
             {std::pair(u""_s, 2), {u" --set"_s, 2}, {u" --only"_s, 0}}) {
            const QString undo = submit("developer", u"request undo "_s + ids[1] + option);
            QCOMPARE(m_site->request(undo).value(u"set")[u"size"].toInt(), size);
            m_site->run("developer", u"request cancel "_s + undo);
        }
        carryOut("developer", submit("developer", u"request undo --only "_s + ids[0]));
        VERIFY_MATCH(
            m_site->tryRun("developer", u"request undo --anyway --reason x "_s + ids[1]).ending(),
            u"(?s)^0 .*already been undone"_s);
        QCOMPARE(m_site->tryRun("developer", u"request undo --set --only "_s + ids[1]).exitCode, 2);
    }
};

QTEST_GUILESS_MAIN(TestSbctlConfirmation)
#include "tst_sbctl_confirmation.moc"
