// A server with the Vault “eu”, whose agent can delete. It has listed `shop/old` in version 7.
#pragma once

#include "tests/support/broker/secret_fixture.h"

namespace sb::test::deleting_broker {

using namespace Qt::StringLiterals;

inline const QString oldRef = u"shop/old"_s;
inline const QString developer = u"developer"_s;
inline const QString timeOfSeven = u"2020-05-04T09:30:00.123456Z"_s;

inline QStringList deletingAbilities()
{
    return PlayedAgent::allAbilities() << u"delete"_s << u"any_names"_s;
}

inline QJsonObject versionSeven()
{
    QJsonObject secret = secretWith(7, {u"A"_s, u"B"_s});
    secret.insert(u"version_created_at"_s, timeOfSeven);
    return secret;
}

inline QJsonObject deleteOf(const QString &ref = oldRef, QJsonObject more = {})
{
    more.insert(u"target_secret_ref"_s, ref);
    more.insert(u"justification"_s, u"retired"_s);
    more.insert(u"deletes_secret"_s, true);
    if (!more.contains("target_provider_type"_L1))
        more.insert(u"target_provider_type"_s, u"vault"_s);
    return more;
}

inline QString idIn(const Reply &reply)
{
    if (reply.status != 201)
        qFatal("refused: %d %s", reply.status, reply.body.constData());
    return reply.object().value("id"_L1).toString();
}

/// Returns the code and the message of a refusal.
inline QString refusalIn(const Reply &reply)
{
    return reply.error() + u": "_s + reply.object().value("detail"_L1).toString();
}

struct DeletingBroker : SecretFixture
{
    explicit DeletingBroker(const std::function<void(config::ServerConfig &)> &adjust = {})
        : SecretFixture(adjust)
    {
        discoverSeven();
    }

    void discoverSeven()
    {
        const QJsonObject item{{u"secret_ref"_s, oldRef},
                               {u"version"_s, u"7"_s},
                               {u"version_created_at"_s, timeOfSeven}};
        agent.discover({}, {{u"items"_s, QJsonArray{item}}});
    }

    Reply vote(const QString &id, const QJsonObject &body = {{u"deletes_secret"_s, true}},
               const QString &who = u"approver"_s)
    {
        return send("POST", u"/requests/%1/approve"_s.arg(id), body, who);
    }

    QString approvedDelete(const QJsonObject &body = deleteOf())
    {
        QString id = idIn(trySubmit(body));
        if (const Reply voted = vote(id); voted.status != 200)
            qFatal("no vote: %s", voted.body.constData());
        return id;
    }

    /// Claims the job of a delete or a restore, and records its write.
    QJsonObject begin()
    {
        QJsonObject job = agent.claim(u"patch"_s);
        const bool isDelete = job["payload"_L1].toObject().contains("delete"_L1);
        const Reply recorded =
            agent.call(job, u"write"_s, {{u"version"_s, u"7"_s}, {u"exists"_s, isDelete}});
        if (recorded.status != 204)
            qFatal("no record: %s", recorded.body.constData());
        return job;
    }

    void runDelete(const QJsonObject &found = versionSeven())
    {
        agent.complete(begin(), {{u"version_before"_s, found["version"_L1]},
                                 {u"secret_before"_s, found},
                                 {u"secret"_s, noSecret()}});
    }

    void runRestore(const QJsonObject &found = noSecret())
    {
        agent.complete(begin(), {{u"version_after"_s, u"7"_s},
                                 {u"secret_before"_s, found},
                                 {u"secret"_s, versionSeven()}});
    }

    QString executedDelete()
    {
        QString id = approvedDelete();
        runDelete();
        return id;
    }

    Reply undo(const QString &id, QJsonObject body = {})
    {
        body.insert(u"justification"_s, u"still needed"_s);
        return send("POST", u"/requests/%1/undo"_s.arg(id), body, developer);
    }

    QString executedRestore(const QString &deleteId)
    {
        QString id = idIn(undo(deleteId));
        approve(id);
        runRestore();
        return id;
    }

    QStringList warningsOf(const QString &id) { return textsOf(request(id)["warnings"_L1]); }

    QString warningText(const QString &id, const QString &code)
    {
        const QJsonObject shown = request(id);
        return textsOf(shown["warning_texts"_L1])
            .value(textsOf(shown["warnings"_L1]).indexOf(code));
    }

    QJsonObject page() { return details(secretId(oldRef)); }

    PlayedAgent agent{*this, servedVault(u"eu"_s, u"kv"_s), deletingAbilities()};
};

} // namespace sb::test::deleting_broker
