// Keys of selectors and scopes.
#pragma once

#include <QString>

namespace sb::domain {

inline const QString projectKey = QStringLiteral("project_id");
inline const QString environmentKey = QStringLiteral("environment");
inline const QString environmentTypeKey = QStringLiteral("environment_type");
inline const QString providerKey = QStringLiteral("provider_type");
inline const QString refPrefixKey = QStringLiteral("secret_ref_prefix");
inline const QString mountKey = QStringLiteral("kv_mount");
inline const QString clusterKey = QStringLiteral("cluster_name");
inline const QString typeKey = QStringLiteral("type");

} // namespace sb::domain
