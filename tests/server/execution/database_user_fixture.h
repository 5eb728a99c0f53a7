// A server with a store of temporary database users, and a played agent.
#pragma once

#include "server/maintenance/archive_repository.h"
#include "server/maintenance/metrics_repository.h"
#include "server/platform/sweepers/sweeper.h"
#include "server/requests/values/database_user_removal.h"
#include "tests/support/broker/secret_fixture.h"
#include "tests/support/json_text.h"

#include <QTest>

namespace sb::test::database_shop {

using namespace Qt::StringLiterals;

inline const QString developer = u"developer"_s;
inline const QJsonObject shopStore{{u"provider_type"_s, u"vault-db"_s},
                                   {u"cluster_name"_s, u"shop-db"_s}};

inline QJsonObject forRole(const QString &role, QJsonObject body)
{
    body.insert(u"target_provider_type"_s, u"vault-db"_s);
    body.insert(u"target_secret_ref"_s, role);
    body.insert(u"justification"_s, u"OPS-123"_s);
    return body;
}

inline QJsonObject readOfRole(const QString &role = u"shop-read"_s, const QJsonArray &keys = {})
{
    return forRole(role, {{u"target_keys"_s, keys}, {u"access_seconds"_s, 3600}});
}

class Shop : public test::SecretFixture
{
public:
    Shop()
    {
        sql("UPDATE workflow_definitions SET max_access_seconds = 7200");
        agent.discover({{u"shop-read"_s, 0}});
    }

    Reply record(const QJsonObject &job, const QString &name, int seconds = 600)
    {
        return agent.call(job, u"database-user"_s,
                          {{u"lease_id"_s, QString(u"database/creds/shop-read/"_s + name)},
                           {u"username"_s, name},
                           {u"issuer"_s, u"database_1"_s},
                           {u"seconds"_s, seconds}});
    }

    void deliver(const QJsonObject &job, const QString &name)
    {
        QCOMPARE(record(job, name).status, 204);
        for (const QString &key : api::databaseUserKeys())
            agent.sendValue(job, key);
        agent.complete(job);
    }

    /// Returns an executed request whose values are not revealed yet.
    QString withUser(const QString &name = u"dora"_s)
    {
        QString id = submitApproved(readOfRole());
        deliver(agent.claim(u"read"_s), name);
        return id;
    }

    QString withRunningAccess()
    {
        QString id = withUser();
        for (const QString &wrap :
             eachOf(read(u"/requests/%1/wraps"_s.arg(id), developer), u"id"_s))
            (void)read(u"/requests/%1/wraps/%2"_s.arg(id, wrap), developer);
        return id;
    }

    Reply act(const QString &id, const QString &verb, const QJsonObject &body = {})
    {
        return send("POST", u"/requests/%1/%2"_s.arg(id, verb), body, developer);
    }

    /// Claims a removal, and records that Vault knows the lease.
    QJsonObject findLease()
    {
        QJsonObject job = agent.claim(u"revoke"_s);
        const QJsonObject lease{{u"lease_id"_s, std::as_const(job)[u"payload"][u"lease_id"]}};
        if (agent.call(job, u"database-user"_s, lease).status != 204)
            qFatal("The lease was not recorded.");
        return job;
    }

    /// Runs the sweeper as if the pause after a failure were over. Returns the number of new jobs.
    int sweep()
    {
        sql("UPDATE database_users SET retry_at = NULL");
        return sweepNow();
    }

    int sweepNow()
    {
        const services::AuditLog log;
        return services::queueDueRemovals(services::UnitOfWork(db.database, log),
                                          sweepers::systemCall(), 100);
    }

    void lapseClaims()
    {
        sql("UPDATE sync_jobs SET claim_expires_at = now() WHERE status = 'claimed'");
    }

    void passEnd() { sql("UPDATE database_users SET ends_at = now() - interval '1 minute'"); }

    QStringList states(const QString &id)
    {
        return eachOf(request(id)[u"database_users"], u"state"_s);
    }

    QJsonObject firstUser(const QString &id)
    {
        return read(u"/requests/"_s + id)[u"database_users"][0].toObject();
    }

    Reply confirm(const QString &id, const QJsonArray &usernames = {},
                  const QString &who = u"admin"_s)
    {
        return send("POST", u"/requests/%1/confirm-removal"_s.arg(id),
                    {{u"reason"_s, u"Dropped by hand"_s}, {u"usernames"_s, usernames}}, who);
    }

    void addUsers(const QString &id, int count)
    {
        for (int user = 0; user < count; ++user) {
            QCOMPARE(act(id, u"reveal-again"_s).status, 201);
            deliver(agent.claim(u"read"_s), u"again-%1"_s.arg(user));
        }
    }

    QString thread(const QString &id)
    {
        QStringList texts = eachOf(read(u"/requests/%1/timeline"_s.arg(id)), u"text"_s);
        texts.removeAll(QString());
        return texts.join(u'\n');
    }

    QStringList knownValues()
    {
        return eachOf(read(u"/reports/known-values?email=developer@example.org"_s)[u"items"],
                      u"state"_s);
    }

    QJsonObject store() { return read(u"/stores"_s)[0].toObject(); }

    qint64 overdue()
    {
        storage::Transaction tx(db.database.connection());
        return storage::stats::read(tx).overdueDatabaseUsers;
    }

    std::vector<storage::OldRecord> archivable()
    {
        storage::Transaction tx(db.database.connection());
        return storage::ArchiveRepository(QDate::currentDate().addDays(2))
            .list(tx, domain::ArchiveKind::Request, {}, 10);
    }

    PlayedAgent agent{*this, shopStore, {u"database_users"_s}};
};

} // namespace sb::test::database_shop
