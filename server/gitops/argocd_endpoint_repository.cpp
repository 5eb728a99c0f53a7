#include "server/gitops/argocd_endpoint_repository.h"

#include "server/platform/database/object_rows.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

const QString selectEndpoint = u"SELECT "_s + columnsOf<api::ArgocdEndpoint>() + uR"(
    FROM (SELECT *, token_kms_key_id AS kms_key_id, last_health_error AS health_error FROM argocd_endpoints) e )"_s;

} // namespace

bool argocd_endpoints::insert(Transaction &tx, const api::ArgocdEndpoint &endpoint,
                              const SealedToken &token)
{
    static const QString insertEndpoint = uR"(
        INSERT INTO argocd_endpoints (id, name, environment_id, base_url, tls_ca_pem, tls_server_name, token_ciphertext,
                                      token_nonce, token_data_key_ciphertext, token_kms_key_id)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
        ON CONFLICT DO NOTHING)"_s;

    return tx.execute(insertEndpoint,
                      {endpoint.id, endpoint.name, endpoint.environmentId, endpoint.baseUrl,
                       endpoint.tlsCaPem, endpoint.tlsServerName, token.ciphertext, token.nonce,
                       token.wrappedKey, token.kmsKeyId}) == 1;
}

std::optional<api::ArgocdEndpoint> argocd_endpoints::find(Transaction &tx, const QUuid &id)
{
    static const QString findEndpoint = selectEndpoint + u"WHERE e.id = ?"_s;
    return objectFrom<api::ArgocdEndpoint>(tx.queryRow(findEndpoint, {id}));
}

std::optional<api::ArgocdEndpoint> argocd_endpoints::findForUpdate(Transaction &tx, const QUuid &id)
{
    static const QString lockEndpoint = selectEndpoint + u"WHERE e.id = ? FOR UPDATE"_s;
    return objectFrom<api::ArgocdEndpoint>(tx.queryRow(lockEndpoint, {id}));
}

bool argocd_endpoints::lockLive(Transaction &tx, const QUuid &id)
{
    // The lock that a foreign key takes isn't enough, because an endpoint is deleted by updating
    // its row.
    static const QString lockLiveEndpoint = uR"(
        SELECT FROM argocd_endpoints WHERE id = ? AND deleted_at IS NULL FOR SHARE)"_s;
    return tx.queryRow(lockLiveEndpoint, {id}).has_value();
}

domain::Page<api::ArgocdEndpoint> argocd_endpoints::list(Transaction &tx,
                                                         const domain::PageRequest &page)
{
    // The cursor's row remains after a deletion, so its name can still be read.
    static const QString listEndpoints = selectEndpoint + uR"(
        WHERE e.deleted_at IS NULL
          AND (:after::uuid IS NULL OR (e.name, e.id) > (SELECT l.name, l.id FROM argocd_endpoints l WHERE l.id = :after))
        ORDER BY e.name, e.id
        LIMIT ?)"_s;

    const auto after = page.after ? std::optional(page.after->id) : std::nullopt;
    return pageOf<api::ArgocdEndpoint>(tx.query(listEndpoints, {{"after", after}, page.limit + 1}),
                                       page.limit, &api::ArgocdEndpoint::createdAt);
}

std::optional<SealedToken> argocd_endpoints::findToken(Transaction &tx, const QUuid &id)
{
    static const QString findSealedToken = uR"(
        SELECT token_ciphertext, token_nonce, token_data_key_ciphertext, token_kms_key_id
        FROM argocd_endpoints WHERE id = ? AND deleted_at IS NULL)"_s;

    const auto row = tx.queryRow(findSealedToken, {id});
    if (!row)
        return std::nullopt;
    return SealedToken{.ciphertext = row->bytes("token_ciphertext"_L1),
                       .nonce = row->bytes("token_nonce"_L1),
                       .wrappedKey = row->bytes("token_data_key_ciphertext"_L1),
                       .kmsKeyId = row->text("token_kms_key_id"_L1)};
}

void argocd_endpoints::setEnabled(Transaction &tx, const QUuid &id, bool enabled)
{
    static const QString switchEndpoint = uR"(
        UPDATE argocd_endpoints SET enabled = ?, revision = revision + 1 WHERE id = ?)"_s;
    tx.execute(switchEndpoint, {enabled, id});
}

void argocd_endpoints::remove(Transaction &tx, const QUuid &id)
{
    static const QString removeEndpoint = uR"(
        UPDATE argocd_endpoints
        SET deleted_at = now(), enabled = false, revision = revision + 1, token_ciphertext = NULL, token_nonce = NULL,
            token_data_key_ciphertext = NULL
        WHERE id = ?)"_s;
    tx.execute(removeEndpoint, {id});
}

void argocd_endpoints::recordHealth(Transaction &tx, const QUuid &id, const QString &error)
{
    static const QString recordEndpointHealth = uR"(
        UPDATE argocd_endpoints SET last_health_at = now(), last_health_error = ?
        WHERE id = ? AND deleted_at IS NULL)"_s;
    tx.execute(recordEndpointHealth, {error, id});
}

} // namespace sb::storage
