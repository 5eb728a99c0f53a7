// A server with the Vault “eu” and its agent, and short forms of the calls about sets. Secrets
// below `free/` need no approval, those below `strict/` need two, and all others need one. The user
// “partial” can only approve secrets below `app/`. The role “oncall” is the emergency role.
#pragma once

#include "tests/support/broker/secret_fixture.h"
#include "tests/support/json_text.h"

#include <algorithm>

#include <QDateTime>

namespace sb::test::set_broker {

using namespace Qt::StringLiterals;

inline const QString developer = u"developer"_s;
inline const QString approver = u"approver"_s;
inline const QString colleague = u"colleague"_s;
inline const QString partial = u"partial"_s;

inline QString pointerOf(const Reply &reply)
{
    return reply.object().value(u"errors")[0][u"pointer"].toString();
}

/// Returns the body of POST /request-sets.
inline QJsonObject setBodyOf(const QJsonArray &members, const QString &type = u"patch"_s)
{
    return {{u"type"_s, type}, {u"requests"_s, members}};
}

inline QJsonObject undoOf(const QString &id)
{
    return {{u"undoes_id"_s, id}, {u"justification"_s, u"broken"_s}};
}

inline QJsonObject changeOf(const QString &ref, const QJsonObject &more = {})
{
    return SecretFixture::patchOf(ref, {u"K"_s}, more);
}

class SetBroker : public SecretFixture
{
public:
    explicit SetBroker(const std::function<void(config::ServerConfig &)> &adjust = {})
        : SecretFixture(adjust)
    {
        addUser(colleague, {approver});
        grant(addUser(partial), approver, R"({"secret_ref_prefix":"app/"})");
        for (const auto &[name, approvals] : {std::pair(u"free"_s, 0), {u"strict"_s, 2}}) {
            const QJsonObject workflow =
                create(u"/workflows"_s, {{u"name"_s, name}, {u"min_approvers"_s, approvals}});
            create(u"/policies"_s,
                   {{u"name"_s, name},
                    {u"workflow_id"_s, workflow.value(u"id")},
                    {u"selector"_s, QJsonObject{{u"secret_ref_prefix"_s, QString(name + u'/')}}}});
        }
        sql("INSERT INTO roles (name, permissions) VALUES ('oncall', '[]'); "
            "UPDATE workflow_definitions SET emergency_role_id = (SELECT id FROM roles WHERE name "
            "= 'oncall') WHERE min_approvers > 0");
    }

    void forgetRequests() const { sql("DELETE FROM access_requests; DELETE FROM sync_jobs"); }

    QString submitId(const QJsonObject &body) { return submit(body).value(u"id").toString(); }

    Reply trySubmitSet(const QJsonArray &members, const QString &type = u"patch"_s,
                       const QString &who = developer)
    {
        return send("POST", u"/request-sets"_s, setBodyOf(members, type), who);
    }

    /// Submits the bodies as one set, and returns the IDs.
    QStringList submitMembers(const QJsonArray &members, const QString &type = u"patch"_s)
    {
        const Reply reply = trySubmitSet(members, type);
        if (reply.status != 201)
            qFatal("the set was refused: %s", reply.body.constData());
        return eachOf(reply.json(), u"id"_s);
    }

    /// Submits one change or read for each secret, and returns the IDs. `more` adds members.
    QStringList submitSet(const QStringList &refs, const QJsonObject &more = {},
                          bool isRead = false)
    {
        QJsonArray bodies;
        for (const QString &ref : refs)
            bodies.append(isRead ? readOf(ref, {u"K"_s}, more) : changeOf(ref, more));
        return submitMembers(bodies, isRead ? u"read"_s : u"patch"_s);
    }

    QStringList submitApprovedSet(const QStringList &refs, const QJsonObject &more = {})
    {
        const QStringList ids = submitSet(refs, more);
        for (const QString &id : ids)
            approve(id);
        return ids;
    }

    Reply act(const QString &verb, const QString &id, const QString &who,
              const QJsonObject &body = {})
    {
        return send("POST", u"/requests/%1/%2"_s.arg(id, verb), body, who);
    }

    Reply vote(const QString &id, const QString &who = approver)
    {
        return act(u"approve"_s, id, who);
    }

    Reply reject(const QString &id, const QString &who = approver)
    {
        return act(u"reject"_s, id, who, {{u"reason"_s, u"wrong release"_s}});
    }

    /// Calls POST /decisions. `more` adds members.
    Reply decide(const QString &action, const QStringList &ids, const QString &who = approver,
                 QJsonObject more = {})
    {
        more.insert(u"action"_s, action);
        more.insert(u"request_ids"_s, QJsonArray::fromStringList(ids));
        if (action != "approve"_L1 && action != "withdraw"_L1 && !more.contains(u"text"))
            more.insert(u"text"_s, u"outage"_s);
        return send("POST", u"/decisions"_s, more, who);
    }

    Reply cancel(const QString &id) { return act(u"cancel"_s, id, developer); }

    /// Returns the statuses, separated by spaces.
    [[nodiscard]] QString statuses(const QStringList &ids) const
    {
        return value("SELECT string_agg(r.status, ' ' ORDER BY place) FROM unnest('{" +
                     ids.join(u',').toLatin1() +
                     "}'::uuid[]) WITH ORDINALITY AS given (id, place) JOIN access_requests r "
                     "USING (id)");
    }

    [[nodiscard]] int jobCount() const { return count("sync_jobs WHERE request_id IS NOT NULL"); }

    QJsonObject setOf(const QString &id) { return request(id, developer).value(u"set").toObject(); }

    QString progressOf(const QString &id) { return setOf(id).value(u"progress_text").toString(); }

    QJsonArray members(const QString &setId, const QString &who)
    {
        return read(u"/requests?with_summary=true&set_id="_s + setId, who).toArray();
    }

    /// Returns the IDs in the user's inbox, oldest first.
    QStringList inboxOf(const QString &who)
    {
        QStringList ids = eachOf(read(u"/requests?may_decide=true"_s, who), u"id"_s);
        std::ranges::reverse(ids);
        return ids;
    }

    /// Claims every waiting job, and returns the jobs by the IDs of their requests.
    QHash<QString, QJsonObject> claimAll()
    {
        QHash<QString, QJsonObject> jobs;
        for (QJsonObject job = agent.claim(); !job.isEmpty(); job = agent.claim())
            jobs.insert(job.value(u"payload")[u"request_id"].toString(), job);
        // A server with periodic work may have queued a discovery, which has no request.
        jobs.remove(QString());
        return jobs;
    }

    /// Lets the agent announce its write, after which the request can't be stopped.
    void startWrite(const QJsonObject &job)
    {
        if (agent.call(job, u"write"_s, {{u"version"_s, u"1"_s}, {u"exists"_s, true}}).status >=
            300)
            qFatal("the write was refused");
    }

    void write(const QJsonObject &job)
    {
        agent.write(job, secretWith(1, {u"K"_s}), secretWith(2, {u"K"_s}));
    }

    void update(const QString &id, const QByteArray &assignments) const
    {
        sql("UPDATE access_requests SET " + assignments + " WHERE id = '" + id.toLatin1() + "'");
    }

    void setEnabled(const QString &name, bool isEnabled) const
    {
        sql("UPDATE users SET enabled = " + QByteArray(isEnabled ? "true" : "false") +
            " WHERE email = '" + name.toLatin1() + "@example.org'");
    }

    PlayedAgent agent{*this,
                      servedVault(u"eu"_s, u"secret"_s),
                      {u"versions"_s, u"generate"_s, u"undo"_s, u"remove"_s}};
};

inline QJsonObject tomorrow()
{
    return {{u"not_before"_s, QDateTime::currentDateTimeUtc().addDays(1).toString(Qt::ISODate)}};
}

inline const QStringList twoSecrets{u"app/user"_s, u"app/password"_s};
inline const QStringList threeSecrets{u"app/a"_s, u"app/b"_s, u"other/c"_s};

} // namespace sb::test::set_broker
