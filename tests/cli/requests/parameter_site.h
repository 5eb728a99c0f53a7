// A server, an agent and a Parameter Store, for tests that decide requests with sbctl. /shop/prod/
// is production, and /shop/test/ is staging. Approvers may also approve in an emergency.
#pragma once

#include "tests/cli/sbctl_fixture.h"
#include "tests/support/fakes/aws_parameters_server.h"
#include "tests/support/programs/agent_process.h"
#include "tests/support/programs/terminal.h"
#include "tests/support/services/postgres_fixture.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QTest>

namespace sb::test {

class ParameterSite
{
public:
    /// Each of the parameters starts with the value `old`.
    explicit ParameterSite(const QStringList &names)
    {
        using namespace Qt::StringLiterals;
        for (const QString &name : names)
            parameters.put(name, "old");
        for (const QString &role : {u"admin"_s, u"approver"_s, u"developer"_s})
            fixture.login(role);
        const QString identity = fixture.runtimeDirectory(u"agent"_s) + u"/identity"_s;
        run("admin",
            u"agent create eu --provider aws-params --store eu --identity-file "_s + identity);
        auto settings = parameters.settings();
        settings.insert({{u"SB_CP_ENDPOINT"_s, fixture.server},
                         {u"SB_INSECURE_TRANSPORT"_s, u"true"_s},
                         {u"SB_IDENTITY_FILE"_s, identity},
                         {u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s},
                         {u"SB_CLAIM_INTERVAL"_s, u"100ms"_s},
                         {u"SB_CLUSTER_NAME"_s, u"eu"_s}});
        m_agent = std::make_unique<AgentProcess>(settings);
        const auto hasStore = [&] {
            return sqlValue(fixture.programs.databaseUrl(), "SELECT count(*) FROM stores") == u"1";
        };
        if (!QTest::qWaitFor(hasStore, deadlineMs))
            qFatal("The agent didn't report its store");
        run("admin", u"job discover aws-params --store eu --wait"_s);
        run("admin", u"project create shop"_s);
        for (const auto &[name, type] :
             {std::pair(u"prod"_s, u"prod"_s), {u"test"_s, u"staging"_s}}) {
            run("admin", u"environment create shop %1 --type %2"_s.arg(name, type));
            run("admin", u"environment set-targets shop/%1 --yes --target "
                         u"provider_type=aws-params,secret_ref_prefix=/shop/%1/"_s.arg(name));
        }
        run("admin", u"workflow update standard --emergency-role approver --yes"_s);
    }

    /// Adds and logs in the approver `sam`. `options` are those of `sbctl grant add`.
    void addSam(const QString &options = {})
    {
        using namespace Qt::StringLiterals;
        const QByteArray first = "a long enough password\n";
        const QByteArray second = "another long passphrase\n";
        run("admin", u"user add sam@example.org --password-stdin"_s, first);
        run("admin", u"grant add sam@example.org approver --yes "_s + options);
        run("sam", u"login sam@example.org --password-stdin"_s, first);
        run("sam", u"passwd --password-stdin"_s, first + second);
        run("sam", u"login sam@example.org --password-stdin"_s, second);
    }

    /// Runs sbctl without a terminal.
    SbctlRun tryRun(const char *person, const QString &line, const QByteArray &input = {})
    {
        return fixture.runLine(QString::fromLatin1(person), line, input);
    }

    /// The same, but aborts the test if the command fails.
    SbctlRun run(const char *person, const QString &line, const QByteArray &input = {})
    {
        SbctlRun result = tryRun(person, line, input);
        if (result.exitCode != 0)
            qFatal("%s: %s", qPrintable(line), result.error.constData());
        return result;
    }

    [[nodiscard]] std::unique_ptr<Terminal> open(const char *person, const QString &line) const
    {
        constexpr unsigned short columns = 160;
        return std::make_unique<Terminal>(
            programPath(QStringLiteral("sbctl")), QProcess::splitCommand(line),
            fixture.environmentOf(QString::fromLatin1(person)), columns);
    }

    /// Posts to `/api/v1/requests` plus `path`, and aborts the test if the server refuses.
    QJsonObject post(const char *role, const QString &path, const QJsonObject &body)
    {
        const Reply reply =
            fixture.programs.call("POST", QStringLiteral("/api/v1/requests") + path,
                                  QString::fromLatin1(role), QJsonDocument(body).toJson());
        if (reply.status / 100 != 2)
            qFatal("%s: %s", qPrintable(path), reply.body.constData());
        return reply.object();
    }

    /// Returns the body of a change. `more` adds or replaces members.
    static QJsonObject changeBody(const QString &name, const QJsonObject &more = {})
    {
        using namespace Qt::StringLiterals;
        QJsonObject body{{u"target_provider_type"_s, u"aws-params"_s},
                         {u"target_secret_ref"_s, name},
                         {u"justification"_s, u"OPS-1"_s},
                         {u"key_values"_s, QJsonObject{{u"value"_s, u"n3w-v4lue"_s}}}};
        for (auto member = more.begin(); member != more.end(); ++member)
            body.insert(member.key(), member.value());
        return body;
    }

    /// Requests a change as the developer, and returns its ID.
    QString change(const QString &name, const QJsonObject &more = {})
    {
        return post("developer", {}, changeBody(name, more)).value(u"id").toString();
    }

    /// Requests a set of changes, and returns the members' IDs. `values` replaces the usual value
    /// for some names. Waits until the agent has looked up the keys, which affect the output.
    QStringList changeTogether(const QStringList &names, const QMap<QString, QString> &values = {})
    {
        using namespace Qt::StringLiterals;
        QJsonArray bodies;
        for (const QString &name : names) {
            const QJsonObject value{{u"value"_s, values.value(name, u"n3w-v4lue"_s)}};
            bodies.append(changeBody(name, {{u"key_values"_s, value}}));
        }
        QStringList ids = fixture.submitSet(u"patch"_s, bodies);
        const auto isLookedUp = [&] {
            return sqlValue(fixture.programs.databaseUrl(),
                            "SELECT count(*) FROM sync_jobs WHERE discover_target LIKE 'secret:%' "
                            "AND status IN ('queued', 'claimed')") == u"0";
        };
        if (!waitUntil(isLookedUp))
            qFatal("The agent didn't look up the keys");
        return ids;
    }

    /// Requests a set of reads, and returns the members' IDs.
    QStringList readTogether(const QStringList &names, QJsonObject body = {})
    {
        using namespace Qt::StringLiterals;
        body.insert(u"target_provider_type"_s, u"aws-params"_s);
        body.insert(u"justification"_s, u"OPS-2"_s);
        body.insert(u"target_keys"_s, QJsonArray{u"value"_s});
        QJsonArray bodies;
        for (const QString &name : names) {
            body.insert(u"target_secret_ref"_s, name);
            bodies.append(body);
        }
        return fixture.submitSet(u"read"_s, bodies);
    }

    QJsonObject request(const QString &id)
    {
        return fixture.programs
            .call("GET", QStringLiteral("/api/v1/requests/") + id, QStringLiteral("developer"))
            .object();
    }

    /// Returns a word for each request: its status, or `voted` if it's pending and has a vote.
    /// `done` stands for `approved` and `executed`, which depend on the agent's timing.
    QString states(const QStringList &ids)
    {
        using namespace Qt::StringLiterals;
        QStringList words;
        for (const QString &id : ids) {
            const QJsonObject found = request(id);
            const QString status = found[u"status"].toString();
            if (status == u"pending" && found[u"approve_count"].toInt() > 0)
                words.append(u"voted"_s);
            else
                words.append(status == u"approved" || status == u"executed" ? u"done"_s : status);
        }
        return words.join(u' ');
    }

    AwsParametersServer parameters;
    SbctlFixture fixture{
        ProgramFixture::Environment{{QStringLiteral("SB_RATE_LIMIT"), QStringLiteral("0")}}};

private:
    std::unique_ptr<AgentProcess> m_agent;
};

/// Waits until the terminal has shown the texts in this order.
[[nodiscard]] inline bool showsInOrder(Terminal &terminal, const QStringList &texts)
{
    return std::ranges::all_of(
        texts, [&](const QString &text) { return terminal.hasNext(text.toUtf8()); });
}

} // namespace sb::test

/// Verifies that the terminal shows the texts next, and prints its whole output if it doesn't.
#define VERIFY_SHOWS(terminal, ...)                                                                \
    QVERIFY2(sb::test::showsInOrder(*(terminal), QStringList{__VA_ARGS__}), (terminal)->shown())
