#include "shared/client/rule_api.h"

#include "shared/api/no_role.h"
#include "shared/client/trial_calls.h"
#include "shared/client/typed_method.h"
#include "shared/client/usual_channels.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace sb::client {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace {

/// An older server refuses a member that it does not know. A newer one would keep the old time
/// without it, but has sent it.
QByteArray forAnyServer(const api::Workflow &workflow, const QByteArray &body)
{
    const auto hasSent = [&](const QString &member) { return workflow.source.contains(member); };
    QStringList unknown;
    if (workflow.freshLoginSeconds == 0 && !hasSent(u"fresh_login_seconds"_s))
        unknown.append(u"fresh_login_seconds"_s);
    if (workflow.maxAccessSeconds == 0 && !hasSent(u"max_access_seconds"_s))
        unknown.append(u"max_access_seconds"_s);
    if (workflow.remindAfterSeconds == 0 && !hasSent(u"remind_after_seconds"_s))
        unknown.append(u"remind_after_seconds"_s);
    if (!workflow.source.isEmpty() && !hasSent(u"reveal_ttl_seconds"_s))
        unknown.append(u"reveal_ttl_seconds"_s);
    // Without the member, the server would keep the groups that it has.
    const bool dropsGroups = workflow.furtherGroups.empty() && hasSent(u"further_groups"_s);
    const bool dropsRole = !workflow.emergencyRoleId && hasSent(u"emergency_role_id"_s);
    QStringList emptied;
    if (workflow.justificationPattern.isEmpty() && hasSent(u"justification_pattern"_s))
        emptied.append(u"justification_pattern"_s);
    if (workflow.justificationHint.isEmpty() && hasSent(u"justification_hint"_s))
        emptied.append(u"justification_hint"_s);
    if (unknown.isEmpty() && emptied.isEmpty() && !dropsGroups && !dropsRole)
        return body;
    QJsonObject members = QJsonDocument::fromJson(body).object();
    if (dropsGroups)
        members.insert(u"further_groups"_s, QJsonArray());
    if (dropsRole)
        members.insert(u"emergency_role_id"_s, api::noRoleId());
    for (const QString &member : emptied)
        members.insert(member, u""_s);
    for (const QString &member : unknown)
        members.remove(member);
    return QJsonDocument(members).toJson(QJsonDocument::Compact);
}

void writeCalls(codec::JsonWriter &json, const std::vector<api::DryRunCall> &calls)
{
    json.key(u"calls").beginArray();
    for (const api::DryRunCall &call : calls) {
        json.beginObject();
        api::writeNewFields(json, call);
        json.endObject();
    }
    json.endArray();
}

ApiCall applying(const api::ApplyInput &input, const KeyText &key)
{
    codec::JsonWriter json;
    writeCalls(json.beginObject(), input.calls);
    json.field(u"fail_if_weaker", input.failIfWeaker).endObject();
    return creation(contract::pathOf(routes::apply), key, json.take());
}

ApiCall dryRunPreferring(const QByteArray &preferences, const std::vector<api::DryRunCall> &calls)
{
    codec::JsonWriter json;
    writeCalls(json.beginObject(), calls);
    json.endObject();
    return {.method = "POST",
            .path = contract::pathOf(routes::dryRun),
            .headers = {{"Prefer"_ba, preferences}},
            .body = json.take()};
}

ApiCall dryRunOfAll(const std::vector<api::DryRunCall> &calls)
{
    return dryRunPreferring("lint-once, no-findings"_ba, calls);
}

ApiCall dryRunWithWarnings(const std::vector<api::DryRunCall> &calls)
{
    return dryRunPreferring("no-findings"_ba, calls);
}

ApiCall dryRunOf(api::DryRunMethod method, const QString &path, const QJsonObject &body)
{
    return dryRunOfAll({api::DryRunCall{.method = method, .path = path, .body = body}});
}

api::DryRunCall trialPost(const char *route, const QByteArray &body)
{
    return {.path = contract::pathOf(route), .body = QJsonDocument::fromJson(body).object()};
}

api::DryRunCall trialPut(const char *route, const QUuid &id, const QByteArray &body)
{
    return {.method = api::DryRunMethod::Put,
            .path = contract::pathOf(route, id),
            .body = QJsonDocument::fromJson(body).object()};
}

} // namespace

api::DryRunCall trial::saving(const api::Policy &policy)
{
    return policy.id.isNull() ? trialPost(routes::policies, api::creationBody(policy))
                              : trialPut(routes::policy, policy.id, api::changeBody(policy));
}

api::DryRunCall trial::saving(const api::Workflow &workflow)
{
    return workflow.id.isNull()
               ? trialPost(routes::workflows, forAnyServer(workflow, api::creationBody(workflow)))
               : trialPut(routes::workflow, workflow.id,
                          forAnyServer(workflow, api::changeBody(workflow)));
}

api::DryRunCall trial::creating(const api::UserRole &grant)
{
    return trialPost(routes::userRoles, api::creationBody(grant));
}

api::DryRunCall trial::creating(const api::GroupRole &grant)
{
    return trialPost(routes::groupRoles, api::creationBody(grant));
}

api::DryRunCall trial::creating(const api::Environment &environment)
{
    return trialPost(routes::environments, api::creationBody(environment));
}

api::DryRunCall trial::settingTargets(const api::Environment &environment)
{
    return trialPut(routes::environmentTargets, environment.id,
                    api::changeBody(api::Environment{.targets = environment.targets}));
}

api::DryRunCall trial::settingType(const api::Environment &environment)
{
    return trialPut(routes::environmentType, environment.id,
                    api::changeBody(api::EnvironmentTypeEdit{environment.type}));
}

api::DryRunCall trial::restoringProject(const QUuid &id)
{
    return trialPut(routes::projectStatus, id,
                    api::changeBody(api::Project{.status = api::ProjectStatus::Active}));
}

api::DryRunCall trial::renamingStore(const QUuid &id, const QString &name)
{
    return trialPut(routes::storeName, id, api::changeBody(api::StoreNameEdit{.name = name}));
}

api::DryRunCall trial::confirmingMount(const QUuid &storeId, const QString &mount)
{
    return trialPut(routes::storeDefaultMount, storeId,
                    api::changeBody(api::DefaultMountEdit{mount}));
}

api::DryRunCall trial::removingPolicy(const QUuid &id)
{
    return {.method = api::DryRunMethod::Delete, .path = contract::pathOf(routes::policy, id)};
}

api::DryRunCall trial::removingEnvironment(const QUuid &id)
{
    return {.method = api::DryRunMethod::Delete, .path = contract::pathOf(routes::environment, id)};
}

RuleApi::RuleApi(const PeopleApi &people)
    : workflows(people, PagesAt{routes::workflows}), workflow(people, callAt(routes::workflow)),
      createWorkflow(people,
                     [](const api::Workflow &created, const KeyText &key) {
                         return creation(contract::pathOf(routes::workflows), key,
                                         forAnyServer(created, api::creationBody(created)));
                     }),
      replaceWorkflow(people,
                      [](const api::Workflow &changed, const EntityTag &tag) {
                          return change(contract::pathOf(routes::workflow, changed.id),
                                        forAnyServer(changed, api::changeBody(changed)), tag);
                      }),
      removeWorkflow(people, deletionAt(routes::workflow)),
      policies(people, PagesAt{routes::policies}), policy(people, callAt(routes::policy)),
      createPolicy(people, creationAt(routes::policies)),
      replacePolicy(people,
                    [](const api::Policy &changed, const EntityTag &tag) {
                        return change(contract::pathOf(routes::policy, changed.id),
                                      api::changeBody(changed), tag);
                    }),
      removePolicy(people, deletionAt(routes::policy)), lint(people, callAt(routes::policiesLint)),
      tryCalls(people, dryRunOfAll), tryWithWarnings(people, dryRunWithWarnings),
      apply(people, applying), coverage(people, callAt(routes::coverage)),
      folders(people,
              [](const QString &search) {
                  return ApiCall{.path = contract::pathOf(routes::coverageFolders) +
                                         queryText(filters({{u"search"_s, search}}))};
              }),
      protect(people,
              [](const api::ProtectionInput &input) {
                  return ApiCall{.method = "POST",
                                 .path = contract::pathOf(routes::protections),
                                 .body = api::creationBody(input)};
              }),
      unprotect(people,
                [](const api::ProtectionRemoval &input) {
                    return ApiCall{.method = "POST",
                                   .path = contract::pathOf(routes::protectionsRemove),
                                   .body = api::creationBody(input)};
                }),
      approvers(people, callAt(routes::policyApprovers)),
      emergencyApprovers(people,
                         [](const QUuid &id) {
                             return ApiCall{.path = contract::pathOf(routes::policyApprovers, id) +
                                                    u"?emergency=true"_s};
                         }),
      simulate(people, [](const RequestDraft &draft) {
          codec::JsonWriter json;
          json.beginObject().field(u"type", draft.type.text());
          writeDraft(json, draft);
          json.endObject();
          return ApiCall{.method = "POST",
                         .path = contract::pathOf(routes::policiesSimulate),
                         .body = json.take()};
      })
{}

void askForUsualChannels(const PeopleApi &people, QObject *context,
                         const PeopleCallback<QStringList> &callback)
{
    const auto take = [callback](const ApiResult<api::DryRun> &run) {
        if (!run)
            return callback(apiFailure(run));
        const QJsonObject made = run->answers.empty() ? QJsonObject() : run->answers[0].body;
        callback(made.value(u"notification_channels").toVariant().toStringList());
    };
    people.exchange(dryRunOf(api::DryRunMethod::Post, contract::pathOf(routes::workflows),
                             {{u"name"_s, QUuid::createUuid().toString()}}),
                    context, converted<api::DryRun>(take));
}

} // namespace sb::client
