#include "server/identity/trusts/pipeline_run.h"

#include "server/platform/common/name_rules.h"
#include "shared/core/wording.h"

#include <utility>
#include <vector>

#include <QVariant>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

/// Returns the workflow claim without the repository and ref that it repeats. With them, the name
/// could be so long that `core::quoted` would cut off the file name.
QString shortWorkflowOf(const QJsonObject &run)
{
    QString workflow = run.value("workflow"_L1).toString();
    const QString repository = run.value("repository"_L1).toString() + u'/';
    const QString ref = u'@' + run.value("ref"_L1).toString();
    if (workflow.startsWith(repository))
        workflow.remove(0, repository.size());
    if (workflow.endsWith(ref))
        workflow.chop(ref.size());
    return workflow;
}

} // namespace

QJsonObject pipelineRunOf(const api::Trust &trust, const QJsonObject &token)
{
    // Maps each member to the claims that can provide it. GitHub's claim comes first, followed by
    // those of GitLab, CircleCI, Bitbucket, Buildkite and HCP Terraform. The exception is
    // Buildkite's `build_number`, which must come before `pipeline_id`, because Buildkite also
    // sends a `pipeline_id` that doesn't identify a run.
    static const std::vector<std::pair<QString, QStringList>> claimsOfMembers{
        {u"subject"_s, {u"sub"_s}},
        {u"repository"_s, {u"repository"_s, u"project_path"_s, u"oidc.circleci.com/vcs-origin"_s}},
        {u"ref"_s, {u"ref"_s, u"oidc.circleci.com/vcs-ref"_s, u"branchName"_s, u"build_branch"_s}},
        {u"commit"_s, {u"sha"_s, u"build_commit"_s}},
        {u"workflow"_s, {u"workflow_ref"_s, u"ci_config_ref_uri"_s}},
        {u"event"_s, {u"event_name"_s, u"pipeline_source"_s, u"build_source"_s}},
        {u"run"_s,
         {u"run_id"_s, u"build_number"_s, u"pipeline_id"_s, u"oidc.circleci.com/workflow-id"_s,
          u"pipelineUuid"_s, u"terraform_run_id"_s}},
        {u"started_by"_s, {u"actor"_s, u"user_login"_s}}};
    constexpr qsizetype maxLength = 500;
    QJsonObject run{{u"trust"_s, trust.name}, {u"issuer"_s, trust.issuer}};
    for (const auto &[member, claims] : claimsOfMembers) {
        for (const QString &claim : claims) {
            // Truncate and sanitize the value, because whoever starts the pipeline controls some of
            // these claims, such as the branch name.
            QString value = token.value(claim).toVariant().toString().left(maxLength);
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
    const QString origin = run.contains("repository"_L1) ? part(u" in "_s, "repository"_L1)
                                                         : part(u" running as "_s, "subject"_L1);
    const QString workflow = shortWorkflowOf(run);
    return u"Requested by a pipeline"_s + origin + part(u" on "_s, "ref"_L1) +
           (workflow.isEmpty() ? QString() : QString(u", workflow "_s + core::quoted(workflow))) +
           part(u", event "_s, "event"_L1) + part(u", run "_s, "run"_L1) +
           part(u", started by "_s, "started_by"_L1) + u'.';
}

} // namespace sb::domain
