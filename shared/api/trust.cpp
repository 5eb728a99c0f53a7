#include "shared/api/trust.h"

#include "shared/codec/file_text.h"
#include "shared/core/wording.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace sb::api {

using namespace Qt::StringLiterals;

const QStringList &claimsOfPipelines()
{
    static const QStringList names{u"sub"_s,
                                   // GitHub
                                   u"repository_id"_s, u"repository_owner_id"_s,
                                   // GitLab
                                   u"project_id"_s, u"namespace_id"_s,
                                   // Bitbucket, Buildkite, CircleCI and HCP Terraform
                                   u"repositoryUuid"_s, u"pipeline_id"_s,
                                   u"oidc.circleci.com/project-id"_s, u"terraform_workspace_id"_s};
    return names;
}

core::Result<QJsonObject> claimsFrom(const QStringList &pairs)
{
    QJsonObject claims;
    for (const QString &pair : pairs) {
        const qsizetype at = pair.indexOf(u'=');
        const QString name = pair.left(at).trimmed();
        if (at < 0 || name.isEmpty())
            return core::failure(
                core::ErrorCode::InvalidValue,
                u"%1 is not a valid claim. Use NAME=VALUE, such as repository_id=456789."_s.arg(
                    core::quoted(pair)));
        QJsonArray values = claims.value(name).toArray();
        values.append(pair.sliced(at + 1).trimmed());
        claims.insert(name, values);
    }
    return claims;
}

QString claimsText(const QJsonObject &claims)
{
    QStringList parts;
    for (const QString &name : claims.keys())
        parts.append(name + u'=' +
                     core::alternatives(claims.value(name).toVariant().toStringList()));
    return parts.join(u", "_s);
}

core::Result<QJsonObject> keySetFrom(const QByteArray &json)
{
    const auto text = codec::fileTextFrom(json);
    if (!text)
        return core::failure(text);
    QJsonObject set = QJsonDocument::fromJson(viewOf(text->utf8).toByteArray()).object();
    if (set.value("keys"_L1).toArray().isEmpty())
        return core::failure(
            core::ErrorCode::InvalidValue,
            u"This is not a valid key set. It must be JSON with a “keys” array."_s);
    return set;
}

} // namespace sb::api
