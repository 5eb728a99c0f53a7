#include "server/identity/trusts/pipeline_run.h"

#include "server/platform/common/name_rules.h"
#include "shared/core/wording.h"

#include <utility>
#include <vector>

namespace sb::domain {

using namespace Qt::StringLiterals;

QJsonObject pipelineRunOf(const api::Trust &trust, const QJsonObject &token)
{
    // GitHub's name of each claim comes first, then GitLab's.
    static const std::vector<std::pair<QString, QStringList>> claimsOfMembers{
        {u"subject"_s, {u"sub"_s}},
        {u"repository"_s, {u"repository"_s, u"project_path"_s}},
        {u"ref"_s, {u"ref"_s}},
        {u"commit"_s, {u"sha"_s}},
        {u"run"_s, {u"run_id"_s, u"pipeline_id"_s}},
        {u"started_by"_s, {u"actor"_s, u"user_login"_s}}};
    constexpr qsizetype maxLength = 500;
    QJsonObject run{{u"trust"_s, trust.name}, {u"issuer"_s, trust.issuer}};
    for (const auto &[member, claims] : claimsOfMembers) {
        for (const QString &claim : claims) {
            // Whoever starts the pipeline chooses some of these, such as the name of a branch.
            QString value = token.value(claim).toString().left(maxLength);
            for (QChar &character : value) {
                if (isControlCharacter(character))
                    character = QChar::ReplacementCharacter;
            }
            if (!value.isEmpty() && !run.contains(member))
                run.insert(member, value);
        }
    }
    return run;
}

QString pipelineText(const QJsonObject &run)
{
    if (run.isEmpty())
        return {};
    const auto part = [&](const QString &words, QLatin1StringView member) {
        const QString value = run.value(member).toString();
        return value.isEmpty() ? QString() : QString(words + core::quoted(value));
    };
    const QString origin = run.contains("repository"_L1) ? part(u" of "_s, "repository"_L1)
                                                         : part(u" as "_s, "subject"_L1);
    return u"Requested by a pipeline"_s + origin + part(u" on "_s, "ref"_L1) +
           part(u", run "_s, "run"_L1) + part(u", started by "_s, "started_by"_L1) + u'.';
}

} // namespace sb::domain
