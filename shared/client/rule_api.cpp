#include "shared/client/rule_api.h"

#include "shared/api/no_role.h"
#include "shared/client/dry_run_calls.h"
#include "shared/client/typed_method.h"
#include "shared/client/usual_channels.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace sb::client {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace {

/// Adds the settings that the user has cleared to a workflow's body, because the server keeps the
/// current value of an omitted member.
QByteArray withClearedSettings(const api::Workflow &workflow, const QByteArray &body)
{
    const auto hasSent = [&](const QString &member) { return workflow.source.contains(member); };
    const bool dropsGroups = workflow.furtherGroups.empty() && hasSent(u"further_groups"_s);
    const bool dropsRole = !workflow.emergencyRoleId && hasSent(u"emergency_role_id"_s);
    const bool dropsKeys = workflow.plainKeys.isEmpty() && hasSent(u"plain_keys"_s);
    QStringList emptied;
    if (workflow.justificationPattern.isEmpty() && hasSent(u"justification_pattern"_s))
        emptied.append(u"justification_pattern"_s);
    if (workflow.justificationHint.isEmpty() && hasSent(u"justification_hint"_s))
        emptied.append(u"justification_hint"_s);
    if (emptied.isEmpty() && !dropsGroups && !dropsRole && !dropsKeys)
        return body;
    QJsonObject members = QJsonDocument::fromJson(body).object();
    if (dropsGroups)
        members.insert(u"further_groups"_s, QJsonArray());
    if (dropsKeys)
        members.insert(u"plain_keys"_s, QJsonArray());
    if (dropsRole)
        members.insert(u"emergency_role_id"_s, api::noRoleId());
    for (const QString &member : emptied)
        members.insert(member, u""_s);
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
    ApiCall call = creation(contract::pathOf(routes::apply), key, json.take());
    call.headers.emplace_back("Prefer"_ba, "update-protections"_ba);
    return call;
}

ApiCall dryRunPreferring(const QByteArray &preferences, const std::vector<api::DryRunCall> &calls)
{
    codec::JsonWriter json;
    writeCalls(json.beginObject(), calls);
    json.endObject();
    return {.method = "POST",
            .path = contract::pathOf(routes::dryRun),
            .headers = {{"Prefer"_ba, preferences + ", update-protections"}},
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

api::DryRunCall dryRunPost(const char *route, const QByteArray &body)
{
    return {.path = contract::pathOf(route), .body = QJsonDocument::fromJson(body).object()};
}

api::DryRunCall dryRunPut(const char *route, const QUuid &id, const QByteArray &body)
{
    return {.method = api::DryRunMethod::Put,
            .path = contract::pathOf(route, id),
            .body = QJsonDocument::fromJson(body).object()};
}

} // namespace

api::DryRunCall dry_run::saving(const api::Policy &policy)
{
    return policy.id.isNull() ? dryRunPost(routes::policies, api::creationBody(policy))
                              : dryRunPut(routes::policy, policy.id, api::changeBody(policy));
}

api::DryRunCall dry_run::saving(const api::Workflow &workflow)
{
    return workflow.id.isNull()
               ? dryRunPost(routes::workflows,
                            withClearedSettings(workflow, api::creationBody(workflow)))
               : dryRunPut(routes::workflow, workflow.id,
                           withClearedSettings(workflow, api::changeBody(workflow)));
}

api::DryRunCall dry_run::creating(const api::UserRole &grant)
{
    return dryRunPost(routes::userRoles, api::creationBody(grant));
}

api::DryRunCall dry_run::creating(const api::GroupRole &grant)
{
    return dryRunPost(routes::groupRoles, api::creationBody(grant));
}

api::DryRunCall dry_run::settingTargets(const api::Environment &environment)
{
    return dryRunPut(routes::environmentTargets, environment.id,
                     api::changeBody(api::Environment{.targets = environment.targets}));
}

api::DryRunCall dry_run::settingType(const api::Environment &environment)
{
    return dryRunPut(routes::environmentType, environment.id,
                     api::changeBody(api::EnvironmentTypeEdit{environment.type}));
}

api::DryRunCall dry_run::restoringProject(const QUuid &id)
{
    return dryRunPut(routes::projectStatus, id,
                     api::changeBody(api::Project{.status = api::ProjectStatus::Active}));
}

api::DryRunCall dry_run::renamingStore(const QUuid &id, const QString &name)
{
    return dryRunPut(routes::storeName, id, api::changeBody(api::StoreNameEdit{.name = name}));
}

api::DryRunCall dry_run::confirmingMount(const QUuid &storeId, const QString &mount)
{
    return dryRunPut(routes::storeDefaultMount, storeId,
                     api::changeBody(api::DefaultMountEdit{mount}));
}

api::DryRunCall dry_run::removingPolicy(const QUuid &id)
{
    return {.method = api::DryRunMethod::Delete, .path = contract::pathOf(routes::policy, id)};
}

api::DryRunCall dry_run::removingEnvironment(const QUuid &id)
{
    return {.method = api::DryRunMethod::Delete, .path = contract::pathOf(routes::environment, id)};
}

RuleApi::RuleApi(const BrokerClient &broker)
    : workflows(broker, PagesAt{routes::workflows}), workflow(broker, callAt(routes::workflow)),
      createWorkflow(broker,
                     [](const api::Workflow &created, const KeyText &key) {
                         return creation(contract::pathOf(routes::workflows), key,
                                         withClearedSettings(created, api::creationBody(created)));
                     }),
      replaceWorkflow(broker,
                      [](const api::Workflow &changed, const EntityTag &tag) {
                          return change(contract::pathOf(routes::workflow, changed.id),
                                        withClearedSettings(changed, api::changeBody(changed)),
                                        tag);
                      }),
      removeWorkflow(broker, deletionAt(routes::workflow)),
      policies(broker, PagesAt{routes::policies}), policy(broker, callAt(routes::policy)),
      createPolicy(broker, creationAt(routes::policies)),
      replacePolicy(broker,
                    [](const api::Policy &changed, const EntityTag &tag) {
                        return change(contract::pathOf(routes::policy, changed.id),
                                      api::changeBody(changed), tag);
                    }),
      removePolicy(broker, deletionAt(routes::policy)), lint(broker, callAt(routes::policiesLint)),
      tryCalls(broker, dryRunOfAll), tryWithWarnings(broker, dryRunWithWarnings),
      apply(broker, applying), coverage(broker, callAt(routes::coverage)),
      folders(broker,
              [](const QString &search) {
                  return ApiCall{.path = contract::pathOf(routes::coverageFolders) +
                                         queryText(filters({{u"search"_s, search}}))};
              }),
      protect(broker,
              [](const api::ProtectionInput &input) {
                  return ApiCall{.method = "POST",
                                 .path = contract::pathOf(routes::protections),
                                 .body = api::creationBody(input)};
              }),
      unprotect(broker,
                [](const api::ProtectionRemoval &input) {
                    return ApiCall{.method = "POST",
                                   .path = contract::pathOf(routes::protectionsRemove),
                                   .body = api::creationBody(input)};
                }),
      approvers(broker, callAt(routes::policyApprovers)),
      emergencyApprovers(broker,
                         [](const QUuid &id) {
                             return ApiCall{.path = contract::pathOf(routes::policyApprovers, id) +
                                                    u"?emergency=true"_s};
                         }),
      simulate(broker, [](const RequestDraft &draft) {
          codec::JsonWriter json;
          json.beginObject().field(u"type", draft.type.text());
          writeDraft(json, draft);
          json.endObject();
          return ApiCall{.method = "POST",
                         .path = contract::pathOf(routes::policiesSimulate),
                         .body = json.take()};
      })
{}

void askForUsualChannels(const BrokerClient &broker, QObject *context,
                         const ResponseCallback<QStringList> &callback)
{
    const auto take = [callback](const ApiResult<api::DryRun> &run) {
        if (!run)
            return callback(apiFailure(run));
        const QJsonObject made = run->responses.empty() ? QJsonObject() : run->responses[0].body;
        callback(made.value(u"notification_channels").toVariant().toStringList());
    };
    broker.exchange(dryRunOf(api::DryRunMethod::Post, contract::pathOf(routes::workflows),
                             {{u"name"_s, QUuid::createUuid().toString()}}),
                    context, converted<api::DryRun>(take));
}

} // namespace sb::client
