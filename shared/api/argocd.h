// ArgoCD servers and the applications that they manage.
#pragma once

#include "shared/api/value_kinds.h"

namespace sb::api {

/// An ArgoCD server. Its token isn't a field, because the token never leaves our server.
struct ArgocdEndpoint
{
    QUuid id = {};
    QString name = {};
    /// Without a trailing slash.
    QString baseUrl = {};
    std::optional<QUuid> environmentId = {};
    /// CA certificates (PEM) to use for this endpoint instead of our server's trust store. If
    /// empty, the trust store is used.
    QString tlsCaPem = {};
    /// The host name to expect in the endpoint's certificate. If empty, the URL's host is used.
    QString tlsServerName = {};
    bool enabled = true;
    std::optional<core::Timestamp> lastHealthAt = {};
    /// The error of the last health check. Empty when it succeeded.
    QString healthError = {};
    /// The ID of the KMS key that protects the token.
    QString kmsKeyId = {};
    /// Incremented on every edit, and sent as the ETag of responses.
    std::int64_t revision = 1;
    core::Timestamp createdAt = {};
    std::optional<core::Timestamp> deletedAt = {};
    /// The raw response, which clients keep for display.
    QJsonObject source = {};

    bool operator==(const ArgocdEndpoint &) const = default;

    static constexpr auto fields()
    {
        using Self = ArgocdEndpoint;
        constexpr auto seconds = codec::TimeFormat::Ts;
        return FieldList{
            field("id", &Self::id).readable(),
            field("name", &Self::name).readable().requiredToCreate().ofLength(1, 200),
            field("base_url", &Self::baseUrl).readable().requiredToCreate().titled("url"),
            field("environment_id", &Self::environmentId).readableIfSet().creatable(),
            field("tls_ca_pem", &Self::tlsCaPem).creatable(),
            field("tls_server_name", &Self::tlsServerName)
                .readableIfSet()
                .creatable()
                .titled("server name"),
            field("enabled", &Self::enabled).readable().refusedToCreate(),
            field("last_health_at", &Self::lastHealthAt)
                .readableIfSet()
                .writtenAs(seconds)
                .titled("seen"),
            field("health_error", &Self::healthError).readableIfSet().titled("trouble"),
            field("kms_key_id", &Self::kmsKeyId).readable().titled("key"),
            field("revision", &Self::revision),
            field("created_at", &Self::createdAt).readable(),
            field("deleted_at", &Self::deletedAt).readableIfSet().refusedToCreate()};
    }
};

struct ArgocdApplication
{
    QString name = {};
    QString applicationNamespace = {};
    QString project = {};
    QString destinationServer = {};
    QString destinationCluster = {};
    QString destinationNamespace = {};
    QString healthStatus = {};
    QString syncStatus = {};

    bool operator==(const ArgocdApplication &) const = default;

    static constexpr auto fields()
    {
        using Self = ArgocdApplication;
        return FieldList{
            field("name", &Self::name).readable(),
            field("namespace", &Self::applicationNamespace).readableIfSet(),
            field("project", &Self::project).readableIfSet(),
            field("destination_server", &Self::destinationServer).readableIfSet(),
            field("destination_cluster", &Self::destinationCluster)
                .readableIfSet()
                .titled("cluster"),
            field("destination_namespace", &Self::destinationNamespace).readableIfSet(),
            field("health_status", &Self::healthStatus).readableIfSet().titled("health"),
            field("sync_status", &Self::syncStatus).readableIfSet().titled("sync")};
    }
};

} // namespace sb::api
