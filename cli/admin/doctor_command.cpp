#include "cli/core/command_groups.h"
#include "cli/core/own_permissions.h"
#include "cli/core/parsed_object.h"
#include "cli/core/session.h"
#include "cli/inventory/stores.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/coverage.h"
#include "shared/api/policy.h"
#include "shared/api/provider_types.h"
#include "shared/api/reports.h"
#include "shared/api/store_names.h"
#include "shared/api/user.h"
#include "shared/client/await.h"
#include "shared/client/base_url.h"
#include "shared/client/proxy_lookup.h"
#include "shared/contract/routes.h"
#include "shared/core/build_version.h"
#include "shared/core/clock.h"
#include "shared/core/wording.h"

#include <map>

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QSet>
#include <QSslSocket>

namespace sb::cli {

using namespace Qt::StringLiterals;
using client::ApiResult;
using client::HttpResponse;
namespace routes = contract::routes;

namespace {

constexpr qint64 soonDays = 14;
constexpr qint64 toleratedSkewSeconds = 5;
constexpr int handshakeMilliseconds = 10'000;

/// Prints each finding and records whether any check failed.
class Report
{
public:
    explicit Report(const Session &session) : m_session(session) {}

    void good(const QString &what, const QString &detail) { add(u"ok"_s, what, detail); }

    /// Reports a check that was skipped, for example because it can't run from this machine.
    void pass(const QString &what, const QString &detail) { add(u"-"_s, what, detail); }

    void warn(const QString &what, const QString &detail) { add(u"warn"_s, what, detail); }

    /// Reports a failed check. The first failure determines the exit code.
    void bad(const QString &what, const QString &detail, int exitCode = exit_codes::refused)
    {
        if (m_exitCode == exit_codes::done)
            m_exitCode = exitCode;
        add(u"FAIL"_s, what, detail);
    }

    /// Reports a check whose API call failed.
    void miss(const QString &what, const client::ApiError &error)
    {
        m_isServerAway = m_isServerAway || error.isServerAway();
        if (error.kind != client::ApiError::Kind::Refused || error.isTransient())
            bad(what, error.toText(), exit_codes::unavailable);
        else
            warn(what, error.toText());
    }

    /// Returns whether a call found the server unavailable. Further checks would only wait for the
    /// same error.
    [[nodiscard]] bool isServerAway() const { return m_isServerAway; }

    [[nodiscard]] int finish() const
    {
        if (m_session.form() == OutputForm::Json)
            (void)writeOutput(QJsonDocument(m_findings).toJson());
        return m_exitCode;
    }

private:
    void add(const QString &word, const QString &what, const QString &detail)
    {
        m_findings.append(QJsonObject{{u"check"_s, what},
                                      {u"result"_s, word == "-"_L1 ? u"skipped"_s : word.toLower()},
                                      {u"detail"_s, detail}});
        if (m_session.form() == OutputForm::Table)
            print(u"%1 %2 %3"_s.arg(word, -5).arg(what + u':', -14).arg(terminalSafe(detail)));
    }

    const Session &m_session;
    QJsonArray m_findings;
    int m_exitCode = exit_codes::done;
    bool m_isServerAway = false;
};

/// Fetches `route`. An error status from the server is returned as a normal response, because the
/// body of a probe's 503 lists what is wrong.
ApiResult<HttpResponse> ask(Session &session, const char *route,
                            QByteArrayView type = "application/json")
{
    const QUrl url(client::baseOf(session.server()) + QLatin1StringView(route));
    auto response = client::await<HttpResponse>([&](QObject *context, client::HttpCallback done) {
        session.http().send({.url = url, .headers = {{"Accept"_ba, type.toByteArray()}}}, context,
                            std::move(done));
    });
    const auto error = response ? client::errorIn(*response, type) : std::nullopt;
    if (error && error->kind != client::ApiError::Kind::Refused)
        return client::apiFailure(*error);
    return response;
}

QJsonObject bodyOfProbe(const HttpResponse &response)
{
    return QJsonDocument::fromJson(response.text().toByteArray()).object();
}

void checkClock(Report &report, const HttpResponse &response)
{
    const auto theirs = response.serverTime();
    if (!theirs)
        return;
    const qint64 skew = qAbs(QDateTime::currentSecsSinceEpoch() - theirs->seconds());
    const QString text = u"Differs from the server's clock by %1 s"_s.arg(skew);
    if (skew > toleratedSkewSeconds)
        report.bad(u"clock"_s, text);
    else
        report.good(u"clock"_s, text);
}

void checkCertificate(Report &report, const Session &session)
{
    if (session.server().scheme() != "https"_L1)
        return;
    QSslSocket socket;
    socket.setProxy(client::proxiesFor(QNetworkProxyQuery(session.server())).value(0));
    QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
    if (!session.transport().caCertificates.isEmpty())
        tls.setCaCertificates(session.transport().caCertificates);
    socket.setSslConfiguration(tls);
    socket.connectToHostEncrypted(session.server().host(),
                                  static_cast<quint16>(session.server().port(443)));
    if (!socket.waitForEncrypted(handshakeMilliseconds)) {
        report.bad(u"certificate"_s, socket.errorString());
        return;
    }
    const QDateTime end = socket.peerCertificate().expiryDate().toUTC();
    const QString until = u"Valid until "_s + end.toString(Qt::ISODate);
    if (QDateTime::currentDateTimeUtc().daysTo(end) < soonDays)
        report.warn(u"certificate"_s, until);
    else
        report.good(u"certificate"_s, until);
}

/// Prints one line for each readiness check that failed on the server. Returns false if the
/// database check failed.
bool checkReadiness(Report &report, const ApiResult<HttpResponse> &response)
{
    const QString what = u"readiness"_s;
    if (!response) {
        report.bad(what, response.error().toText());
        return true;
    }
    const QJsonObject body = bodyOfProbe(*response);
    const QJsonObject failures = body[u"failures"].toObject();
    if (body[u"status"] == "ready"_L1)
        report.good(what, u"Database, schema, audit trail and key service are working"_s);
    else if (failures.isEmpty())
        report.bad(what, u"The server is not ready"_s);
    for (const QString &check : failures.keys())
        report.bad(what, check + u": "_s + failures[check].toString());
    return !failures.contains("postgres"_L1);
}

/// Returns the values of the metric `name`, keyed by their labels.
std::map<QByteArray, double> metricValues(QByteArrayView metrics, const QByteArray &name)
{
    std::map<QByteArray, double> figures;
    for (const QByteArray &line : metrics.toByteArray().split('\n')) {
        const qsizetype end = line.lastIndexOf(' ');
        const bool isNamed = line.startsWith(name + '{') || line.startsWith(name + ' ');
        if (isNamed && end > 0)
            figures[line.sliced(name.size(), end - name.size())] = line.sliced(end + 1).toDouble();
    }
    return figures;
}

/// Checks the server's background tasks, based on how often each has succeeded and failed since the
/// server started.
void checkSweepers(Report &report, const std::map<QByteArray, double> &runs)
{
    static const QRegularExpression task(u"task=\"([^\"]*)\""_s);
    QSet<QString> working;
    QSet<QString> failing;
    for (const auto &[labels, count] : runs) {
        if (count > 0)
            (labels.contains("outcome=\"failure\"") ? failing : working)
                .insert(task.match(QString::fromUtf8(labels)).captured(1));
    }
    failing.subtract(working);
    QStringList names(failing.begin(), failing.end());
    names.sort();
    if (!names.isEmpty())
        report.bad(
            u"sweepers"_s,
            u"These tasks have never succeeded: %1. Check the server log for the cause."_s.arg(
                names.join(u", "_s)));
    else if (working.isEmpty())
        report.warn(u"sweepers"_s, u"No periodic tasks have run yet"_s);
    else
        report.good(u"sweepers"_s, u"%1 periodic tasks are working"_s.arg(working.size()));
}

void checkMetrics(Report &report, const ApiResult<HttpResponse> &response)
{
    if (!response || response->status != 200) {
        report.pass(u"sweepers"_s, u"The server does not expose /metrics at this address. Run "
                                   u"“sb-server doctor” on its host."_s);
        return;
    }
    checkSweepers(report, metricValues(response->text(), "sb_sweeper_runs_total"));
    const auto reloads = metricValues(response->text(), "sb_tls_reload_failing");
    if (!reloads.empty() && reloads.begin()->second != 0)
        report.bad(u"certificate"_s, u"The server cannot load the new certificate files. The old "
                                     u"certificate will remain in use until it expires."_s);
}

/// Fetches all pages of a list. On an error, reports it and returns std::nullopt, so that the other
/// checks can continue.
template <typename Object>
std::optional<std::vector<Object>> fetchToCheck(Report &report, Session &session,
                                                const QString &what, const char *route,
                                                std::initializer_list<QString> arguments = {})
{
    std::vector<Object> all;
    client::Query query{{u"limit"_s, u"1000"_s}};
    for (;;) {
        const auto page = session.tryGet(contract::pathOf(route, arguments), query);
        if (!page) {
            report.miss(what, page.error());
            return std::nullopt;
        }
        for (const QJsonValue &object : page->value.toArray())
            all.push_back(parsed<Object>(object.toObject()));
        if (page->nextCursor.isEmpty())
            return all;
        query = {{u"limit"_s, u"1000"_s}, {u"cursor"_s, page->nextCursor}};
    }
}

/// Warns about accounts whose access differs from what the identity provider says.
void checkAccounts(Report &report, Session &session, const QJsonValue &me)
{
    const QString what = u"accounts"_s;
    if (!mayList(routes::accessReport, [&] { return me; })) {
        report.pass(what, u"Not checked: you don't have permission to view the access report"_s);
        return;
    }
    const auto response = session.tryGet(contract::pathOf(routes::accessReport),
                                         {{QString(api::onlyWarningsQuery), u"true"_s}});
    if (!response) {
        report.miss(what, response.error());
        return;
    }
    for (const QJsonValue &warning : response->value[u"warnings"].toArray())
        report.warn(what, warning.toString());
}

void checkStores(Report &report, Session &session)
{
    const auto stores = fetchToCheck<api::Store>(report, session, u"stores"_s, routes::stores);
    for (const api::Store &store : stores.value_or(std::vector<api::Store>())) {
        // If `trouble` is set, the warnings about the store's agents already report it.
        if (store.needsAttention() && store.trouble.isEmpty())
            report.warn(u"stores"_s, u"%1: %2"_s.arg(storeTitle(store), store.healthText));
        if (!store.nameNote.isEmpty())
            report.warn(u"stores"_s, u"%1: %2"_s.arg(storeTitle(store), store.nameNote));
        if (!store.mountNote.isEmpty())
            report.warn(u"stores"_s, u"%1: %2"_s.arg(storeTitle(store), mountAdvice(store)));
        if (!store.lockNote.isEmpty())
            report.warn(u"stores"_s, u"%1: %2"_s.arg(storeTitle(store), store.lockNote));
        if (!store.databaseUserNote.isEmpty())
            report.warn(u"stores"_s, u"%1: %2"_s.arg(storeTitle(store), store.databaseUserNote));
    }
}

/// Prints a warning for each problem that holds up an online agent's jobs, and returns whether
/// there were any. Stores are grouped by problem, because a faulty lock file or journal is reported
/// for each of the agent's stores.
bool warnOfTroubles(Report &report, const api::Agent &agent)
{
    std::map<QString, QStringList> storesByTrouble;
    for (const api::AgentStore &store : agent.stores) {
        if (!store.trouble.isEmpty())
            storesByTrouble[store.trouble].append(
                storeTitle(store.providerType, store.clusterName));
    }
    for (const auto &[trouble, stores] : storesByTrouble)
        report.warn(u"agents"_s, u"%1 is online, but its jobs for %2 are waiting: %3"_s.arg(
                                     agent.name, core::enumeration(stores), trouble));
    return !storesByTrouble.empty();
}

void checkAgents(Report &report, Session &session, const QJsonValue &me)
{
    if (!mayList(routes::agents, [&] { return me; })) {
        report.pass(u"agents"_s, u"Not checked: you don't have permission to list agents"_s);
        return;
    }
    const auto agents = fetchToCheck<api::Agent>(report, session, u"agents"_s, routes::agents);
    if (!agents)
        return;
    int active = 0;
    int troubled = 0;
    for (const api::Agent &agent : *agents) {
        if (agent.status == api::AgentStatus::Stale)
            report.warn(u"agents"_s, agent.name + u" is offline"_s);
        if (agent.status == api::AgentStatus::Active && !agent.lastSeenAt)
            report.warn(u"agents"_s, agent.name + u" has never connected"_s);
        if (!agent.isOnline())
            continue;
        ++active;
        if (!agent.storeNote.isEmpty())
            report.warn(u"agents"_s, u"%1: %2"_s.arg(agent.name, agent.storeNote));
        troubled += warnOfTroubles(report, agent) ? 1 : 0;
    }
    for (const QString &warning : api::storeNameWarnings(*agents))
        report.warn(u"stores"_s, warning);
    checkStores(report, session);
    if (active == 0)
        report.warn(u"agents"_s, u"No agents are online"_s);
    else if (troubled > 0)
        report.warn(u"agents"_s, u"%1 online, %2 with problems"_s.arg(active).arg(troubled));
    else
        report.good(u"agents"_s, u"%1 online"_s.arg(active));
}

QString productionWarning(const api::CoverageRow &row)
{
    const api::FolderRules &rules = row.rules;
    const QString lack =
        api::factsOf(row.providerType).createsDatabaseUsers
            ? u"only the default rule applies. A temporary database user needs %1"_s.arg(
                  rules.read.text)
        : rules.change.policy == rules.read.policy
            ? u"only the default rule applies. A change needs %1"_s.arg(rules.change.text)
            : u"either its changes or its reads fall under the default rule. A change needs %1, "
              u"and a read needs %2"_s.arg(rules.change.text, rules.read.text);
    return u"%1 looks like production, but %2. Run “sbctl protect --production” to give the folder "
           u"its own approvers."_s.arg(row.folder, lack);
}

void checkCoverage(Report &report, Session &session, const QJsonValue &me)
{
    constexpr qsizetype maxWarnings = 10;
    const QString what = u"rules"_s;
    if (!mayList(routes::secrets, [&] { return me; })) {
        report.pass(what, u"Not checked: you don't have permission to list secrets"_s);
        return;
    }
    const auto response = session.tryGet(contract::pathOf(routes::coverage));
    if (!response) {
        report.miss(what, response.error());
        return;
    }
    const auto coverage = parsed<api::Coverage>(response->value.toObject());
    QStringList warnings;
    for (const api::PathCheck &path : coverage.paths) {
        if (path.isMistake())
            warnings.append(path.text);
    }
    for (const api::CoverageRow &row : coverage.rows) {
        if (row.looksLikeProduction)
            warnings.append(productionWarning(row));
        else if (row.isOutsideProduction)
            warnings.append(
                u"%1 looks like production, but isn't in a production environment, so its requests "
                u"aren't tagged or reported as production. To fix this, run “sbctl environment "
                u"set-targets” or “sbctl environment set-type”."_s.arg(row.folder));
    }
    for (const QString &warning : warnings.mid(0, maxWarnings))
        report.warn(what, warning);
    if (warnings.size() > maxWarnings)
        report.warn(what,
                    u"Run “sbctl coverage” to see %1 more."_s.arg(warnings.size() - maxWarnings));
    if (coverage.isPartial)
        report.pass(what, u"Paths not checked: you don't have permission to list all secrets"_s);
    else if (warnings.isEmpty() && coverage.rows.empty())
        report.pass(what, u"Not checked: no known secrets"_s);
    else if (warnings.isEmpty())
        report.good(what,
                    u"No paths look mistyped, and no unprotected folders look like production"_s);
}

/// Checks that every rule has enough approvers. People can leave and grants can expire without any
/// rule being edited, so nothing else would trigger the lint in those cases. Also reports the
/// environments that are in use but have no targets.
void checkLint(Report &report, Session &session, const QJsonValue &me)
{
    const QString what = u"approvers"_s;
    if (!mayList(routes::policiesLint, [&] { return me; })) {
        report.pass(what, u"Not checked: you don't have permission to edit rules"_s);
        return;
    }
    bool areEnough = true;
    // Fetch the lint's findings, and then its notes. A rule that lacks approvers in only some
    // environments is reported as a note.
    for (const bool areNotes : {false, true}) {
        const QString path = contract::pathOf(routes::policiesLint);
        const auto response =
            areNotes ? session.tryGet(path, {{u"notes"_s, u"true"_s}}) : session.tryGet(path);
        if (!response) {
            report.miss(what, response.error());
            return;
        }
        for (const QJsonValue &each : response->value.toArray()) {
            const auto finding = parsed<api::LintFinding>(each.toObject());
            if (finding.code == api::LintCode::NoTargets)
                report.warn(u"targets"_s, finding.detail);
            if (!finding.isShortage())
                continue;
            areEnough = false;
            report.warn(what, areNotes ? finding.detail
                                       : u"Rule %1: %2"_s.arg(core::quoted(finding.policyName),
                                                              finding.detail));
        }
    }
    if (areEnough)
        report.good(what, u"Every rule has enough approvers"_s);
}

/// Warns about API tokens that have been used and will expire soon. Covers only the caller and
/// service accounts, because nobody may list another person's tokens.
void checkTokens(Report &report, Session &session, const QJsonValue &me)
{
    const QString what = u"tokens"_s;
    std::map<QString, QString> owners{{me[u"email"].toString(), me[u"id"].toString()}};
    if (mayList(routes::users, [&] { return me; })) {
        const auto users = fetchToCheck<api::User>(report, session, what, routes::users);
        for (const api::User &user : users.value_or(std::vector<api::User>())) {
            if (user.isService() && user.enabled)
                owners.emplace(user.email, user.id.toString(QUuid::WithoutBraces));
        }
    }
    const core::Timestamp now = core::SystemClock().now();
    for (const auto &[email, id] : owners) {
        const auto tokens =
            fetchToCheck<api::ApiToken>(report, session, what, routes::userTokens, {id});
        if (!tokens)
            return;
        for (const api::ApiToken &token : *tokens) {
            const qint64 secondsLeft = token.expiresAt.seconds() - now.seconds();
            if (token.lastUsedAt && secondsLeft > 0 && secondsLeft <= soonDays * 24 * 3600)
                report.warn(
                    what, u"The API token %1 for %2 expires %3 (last used %4). Create a "
                          u"replacement with “sbctl token create”, then revoke the old one."_s.arg(
                              core::quoted(token.name), email, relativeTime(token.expiresAt, now),
                              relativeTime(*token.lastUsedAt, now)));
        }
    }
}

void checkAsUser(Report &report, Session &session)
{
    if (!session.hasLogin())
        return report.warn(u"agents"_s, u"Not checked: you are not logged in"_s);
    const auto me = session.tryGet(contract::pathOf(routes::me));
    if (!me)
        return report.miss(u"agents"_s, me.error());
    for (const auto check : {checkAgents, checkAccounts, checkCoverage, checkLint, checkTokens}) {
        if (!report.isServerAway())
            check(report, session, me->value);
    }
}

int doctor(Session &session, const Invocation &)
{
    Report report(session);
    report.good(u"sbctl"_s, core::versionText());
    const auto alive = ask(session, routes::healthz);
    if (!alive || bodyOfProbe(*alive).value(u"status") != "ok"_L1) {
        report.bad(u"server"_s,
                   alive ? u"%1 did not respond like a Secret Broker server (status %2). Check the "
                           u"address."_s.arg(session.server().toDisplayString(),
                                             QString::number(alive->status))
                         : alive.error().toText(),
                   exit_codes::unavailable);
        return report.finish();
    }
    report.good(u"server"_s, session.server().toDisplayString());
    checkClock(report, *alive);
    checkCertificate(report, session);
    const bool hasDatabase = checkReadiness(report, ask(session, routes::readyz));
    checkMetrics(report, ask(session, routes::metrics, "text/plain"));
    if (hasDatabase)
        checkAsUser(report, session);
    else
        report.pass(u"agents"_s, u"Not checked: the database is unavailable"_s);
    report.pass(u"more"_s,
                u"Run “sb-server doctor” on the server's host to check settings and disks"_s);
    return report.finish();
}

} // namespace

std::vector<Command> doctorCommands()
{
    return {{.words = {u"doctor"_s},
             .help = u"Check the connection, server, agents, stores and rules\n\nThe exit code is "
                     u"1 if a check fails, and 7 if the server does not respond."_s,
             .examples = {u"sbctl doctor"_s},
             .run = doctor}};
}

} // namespace sb::cli
