#include "server/agents/agent_repository.h"

#include "server/agents/store_health.h"
#include "server/platform/database/object_rows.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// No secret is known to have this hash.
const QByteArray clearedSecretHash(32, '\0');

/// The only supported algorithm for agents' public keys.
const QString keyAlgorithm = u"x25519"_s;

/// Selects agents, including the members of api::Agent that are computed rather than stored.
const QString selectAgent = u"SELECT "_s + columnsOf<api::Agent>() + uR"(,
           coalesce(stores, '[]'::jsonb) AS stores
    FROM (SELECT *, encode(sha256(public_key), 'hex') AS public_key_sha256,
                 (SELECT count(*) FROM sync_jobs j WHERE j.claimed_by = agents.id AND j.status = 'claimed') AS claimed_jobs
          FROM agents) a )"_s;

api::Agent agentFrom(const Row &row)
{
    auto agent = objectFrom<api::Agent>(row);
    readColumn(row, "stores"_L1, agent.stores);
    agent.statusText = domain::agentStatusText(agent);
    return agent;
}

std::optional<api::Agent> agentFrom(const std::optional<Row> &row)
{
    return row ? std::optional(agentFrom(*row)) : std::nullopt;
}

} // namespace

bool agents::insert(Transaction &tx, const api::Agent &agent, const AgentScopeColumns &columns,
                    const QByteArray &secretHash)
{
    static const QString insertAgent = uR"(
        INSERT INTO agents (id, name, scope, scope_providers, scope_clusters, secret_hash, public_key,
                            public_key_algorithm)
        SELECT new.id, new.name, new.scope,
               CASE WHEN new.providers IS NOT NULL THEN ARRAY(SELECT jsonb_array_elements_text(new.providers)) END,
               CASE WHEN new.clusters IS NOT NULL THEN ARRAY(SELECT jsonb_array_elements_text(new.clusters)) END,
               new.secret_hash, new.public_key, new.algorithm
        FROM (VALUES (?::uuid, ?::text, ?::jsonb, ?::jsonb, ?::jsonb, ?::bytea, ?::bytea, ?::text))
             AS new (id, name, scope, providers, clusters, secret_hash, public_key, algorithm)
        ON CONFLICT DO NOTHING)"_s;
    const bool hasKey = !agent.publicKey.isEmpty();
    return tx.execute(insertAgent,
                      {agent.id, agent.name, jsonText(agent.scope), jsonText(columns.providers),
                       jsonText(columns.clusters), secretHash,
                       hasKey ? std::optional(agent.publicKey) : std::nullopt,
                       hasKey ? std::optional(keyAlgorithm) : std::nullopt}) == 1;
}

core::Timestamp agents::allowEnrollment(Transaction &tx, const QUuid &id,
                                        const QByteArray &tokenHash, int validSeconds)
{
    static const QString allow = uR"(
        UPDATE agents SET enrollment_hash = ?, enrollment_until = now() + ? * interval '1 second'
        WHERE id = ?
        RETURNING sb_us(enrollment_until) AS valid_until)"_s;
    return tx.queryRow(allow, {tokenHash, validSeconds, id}).value().time("valid_until"_L1);
}

std::vector<QUuid> agents::forgetExpiredEnrollment(Transaction &tx, const QString &name)
{
    static const QString forget = uR"(
        DELETE FROM agents
        WHERE sb_name_key(name) = sb_name_key(?) AND enrollment_until <= now() AND enrolled_at IS NULL
          AND last_seen_at IS NULL
        RETURNING id)"_s;
    std::vector<QUuid> ids;
    const auto rows = tx.query(forget, {name});
    ids.reserve(rows.size());
    for (const Row &row : rows)
        ids.push_back(row.uuid("id"_L1));
    return ids;
}

std::optional<EnrolledAgent> agents::enroll(Transaction &tx, const QByteArray &tokenHash,
                                            const QByteArray &secretHash)
{
    static const QString useToken = uR"(
        UPDATE agents SET secret_hash = ?, enrolled_at = now()
        WHERE enrollment_hash = ? AND status <> 'revoked' AND enrolled_at IS NULL AND enrollment_until > now()
        RETURNING id, name)"_s;
    static const QString findEnrolled = uR"(
        SELECT id, name FROM agents
        WHERE enrollment_hash = ? AND status <> 'revoked' AND enrolled_at IS NOT NULL AND secret_hash = ?)"_s;

    const auto read = [](const Row &row, bool isNew) {
        return EnrolledAgent{.id = row.uuid("id"_L1), .name = row.text("name"_L1), .isNew = isNew};
    };
    if (const auto used = tx.queryRow(useToken, {secretHash, tokenHash}))
        return read(*used, true);
    const auto known = tx.queryRow(findEnrolled, {tokenHash, secretHash});
    return known ? std::optional(read(*known, false)) : std::nullopt;
}

std::optional<api::Agent> agents::find(Transaction &tx, const QUuid &id)
{
    static const QString findAgent = selectAgent + u"WHERE a.id = ?"_s;
    return agentFrom(tx.queryRow(findAgent, {id}));
}

std::optional<api::Agent> agents::findForUpdate(Transaction &tx, const QUuid &id)
{
    static const QString lockAgent = selectAgent + u"WHERE a.id = ? FOR UPDATE"_s;
    return agentFrom(tx.queryRow(lockAgent, {id}));
}

QByteArray agents::publicKeyOf(Transaction &tx, const QUuid &id)
{
    static const QString findKey = u"SELECT public_key FROM agents WHERE id = ?"_s;
    const auto row = tx.queryRow(findKey, {id});
    return row ? row->bytes("public_key"_L1) : QByteArray();
}

domain::Page<api::Agent> agents::list(Transaction &tx, const domain::PageRequest &page)
{
    static const QString listAgents = selectAgent + uR"(
        WHERE :after::bigint IS NULL OR (a.created_at, a.id) > (sb_ts(:after), ?::uuid)
        ORDER BY a.created_at, a.id
        LIMIT ?)"_s;

    const auto afterTime = page.after ? std::optional(page.after->time) : std::nullopt;
    const auto afterId = page.after ? std::optional(page.after->id) : std::nullopt;
    domain::Page<api::Agent> found;
    for (const auto rows = tx.query(listAgents, {{"after", afterTime}, afterId, page.limit + 1});
         const Row &row : rows) {
        if (found.items.size() == static_cast<std::size_t>(page.limit)) {
            found.next = {found.items.back().createdAt, found.items.back().id};
            break;
        }
        found.items.push_back(agentFrom(row));
    }
    return found;
}

bool agents::setPublicKey(Transaction &tx, const QUuid &id, const QByteArray &key,
                          const QByteArray &usedSecretHash)
{
    static const QString setKey = uR"(
        UPDATE agents a
        SET public_key = new.key, public_key_algorithm = ?,
            public_key_set_with = CASE WHEN a.secret_hash = new.used THEN new.used ELSE a.public_key_set_with END
        FROM (VALUES (?::uuid, ?::bytea, ?::bytea)) AS new (id, key, used)
        WHERE a.id = new.id
          AND (a.secret_hash = new.used OR a.public_key = new.key
               OR a.public_key_set_with IS DISTINCT FROM a.secret_hash))"_s;
    return tx.execute(setKey, {keyAlgorithm, id, key, usedSecretHash}) == 1;
}

void agents::keepPublicKey(Transaction &tx, const QUuid &id)
{
    static const QString keep =
        u"UPDATE agents SET public_key_set_with = secret_hash WHERE id = ?"_s;
    tx.execute(keep, {id});
}

bool agents::heartbeat(Transaction &tx, const QUuid &id, const Heartbeat &beat)
{
    static const QString storeBeat = uR"(
        UPDATE agents
        SET last_seen_at = now(), status = 'active', agent_version = coalesce(?, agent_version),
            stores = ?::jsonb, abilities = ?::jsonb
        WHERE id = ? AND status <> 'revoked')"_s;

    return tx.execute(storeBeat,
                      {beat.version,
                       beat.stores ? std::optional(jsonText(*beat.stores)) : std::nullopt,
                       jsonText(beat.abilities), id}) == 1;
}

void agents::revoke(Transaction &tx, const QUuid &id)
{
    static const QString revokeAgent = u"UPDATE agents SET status = 'revoked' WHERE id = ?"_s;
    tx.execute(revokeAgent, {id});
}

void agents::clearSecret(Transaction &tx, const QUuid &id)
{
    // Its last heartbeat is in the past, and it can't send another.
    static const QString markOffline =
        u"UPDATE agents SET status = 'stale' WHERE id = ? AND status = 'active'"_s;

    (void)rotateSecret(tx, id, clearedSecretHash, 0);
    tx.execute(markOffline, {id});
}

QByteArray agents::secretHashForUpdate(Transaction &tx, const QUuid &id)
{
    static const QString lockSecret = u"SELECT secret_hash FROM agents WHERE id = ? FOR UPDATE"_s;
    const auto row = tx.queryRow(lockSecret, {id});
    return row ? row->bytes("secret_hash"_L1) : QByteArray();
}

std::optional<core::Timestamp> agents::rotateSecret(Transaction &tx, const QUuid &id,
                                                    const QByteArray &secretHash, int graceSeconds)
{
    static const QString rotate = uR"(
        UPDATE agents a
        SET secret_hash = new.hash,
            -- An unused enrollment token must not replace the new secret.
            enrolled_at = CASE WHEN a.enrollment_hash IS NOT NULL THEN coalesce(a.enrolled_at, now()) END,
            old_secret_hash = CASE WHEN new.grace > 0 AND a.secret_hash <> :cleared THEN a.secret_hash END,
            previous_secret_until = CASE WHEN new.grace > 0 AND a.secret_hash <> :cleared THEN now() + new.grace * interval '1 second' END
        FROM (VALUES (?::uuid, ?::bytea, ?::integer)) AS new (id, hash, grace)
        WHERE a.id = new.id AND a.secret_hash <> new.hash
        RETURNING sb_us(a.previous_secret_until) AS valid_until)"_s;
    const auto row =
        tx.queryRow(rotate, {id, secretHash, graceSeconds, {"cleared", clearedSecretHash}});
    return row ? row->optionalTime("valid_until"_L1) : std::nullopt;
}

AgentMatches agents::countMatching(Transaction &tx, const api::AccessRequest &request)
{
    static const QString countAgents = uR"(
        SELECT count(*) AS matching, count(*) FILTER (WHERE is_online) AS live
        FROM sb_agents_of(?, ?))"_s;

    const Row row = tx.queryRow(countAgents, {request.storeId, request.targetProviderType}).value();
    return {.matching = static_cast<int>(row.integer("matching"_L1)),
            .live = static_cast<int>(row.integer("live"_L1))};
}

api::AgentStats agents::countByStatus(Transaction &tx)
{
    static const QString countAgents = uR"(
        SELECT count(*) FILTER (WHERE sb_is_online(agents)) AS active,
               count(*) FILTER (WHERE status = 'active' AND last_seen_at IS NULL) AS never_connected,
               count(*) FILTER (WHERE status = 'stale') AS stale,
               count(*) FILTER (WHERE status = 'revoked') AS revoked
        FROM agents)"_s;
    return objectFrom<api::AgentStats>(tx.queryRow(countAgents).value());
}

std::vector<QUuid> agents::revokeUnenrolled(Transaction &tx)
{
    static const QString revokeExpired = uR"(
        UPDATE agents SET status = 'revoked'
        WHERE enrollment_until <= now() AND enrolled_at IS NULL AND last_seen_at IS NULL AND status <> 'revoked'
        RETURNING id)"_s;

    std::vector<QUuid> ids;
    for (const Row &row : tx.query(revokeExpired))
        ids.push_back(row.uuid("id"_L1));
    return ids;
}

std::vector<QUuid> agents::markStale(Transaction &tx, int seconds)
{
    static const QString markStaleAgents = uR"(
        UPDATE agents SET status = 'stale'
        WHERE status = 'active' AND coalesce(last_seen_at, created_at) < now() - ? * interval '1 second'
          AND (enrollment_hash IS NULL OR enrolled_at IS NOT NULL)
        RETURNING id)"_s;

    std::vector<QUuid> ids;
    const auto rows = tx.query(markStaleAgents, {seconds});
    ids.reserve(rows.size());
    for (const Row &row : rows)
        ids.push_back(row.uuid("id"_L1));
    return ids;
}

void agents::rememberDek(Transaction &tx, const IssuedDek &dek, const QUuid &agentId,
                         int validSeconds)
{
    static const QString insertDek = uR"(
        INSERT INTO issued_deks (fingerprint, kms_key_id, kms_mark, agent_id, expires_at)
        VALUES (?, ?, ?, ?, now() + ? * interval '1 second'))"_s;
    tx.execute(insertDek, {dek.fingerprint, dek.kmsKeyId, dek.kmsMark, agentId, validSeconds});
}

agents::DekSpending agents::spendDek(Transaction &tx, const QByteArray &fingerprint,
                                     const QUuid &agentId)
{
    static const QString spend = uR"(
        UPDATE issued_deks SET spent_at = now()
        WHERE fingerprint = ? AND agent_id = ? AND spent_at IS NULL AND expires_at > now()
        RETURNING coalesce(kms_key_id, '') AS kms_key_id)"_s;
    static const QString findSpent = uR"(
        SELECT FROM issued_deks WHERE fingerprint = ? AND agent_id = ? AND spent_at IS NOT NULL)"_s;

    if (const auto spent = tx.queryRow(spend, {fingerprint, agentId}))
        return {.use = DekUse::Now, .kmsKeyId = spent->text("kms_key_id"_L1)};
    return {.use =
                tx.queryRow(findSpent, {fingerprint, agentId}) ? DekUse::Spent : DekUse::Unknown};
}

} // namespace sb::storage
