// Projects, their environments, and the secrets of each environment.
#include "console/forms/record_form.h"
#include "console/pages/name_order.h"
#include "console/pages/records.h"
#include "console/policies/channels_editor.h"
#include "console/policies/targets_editor.h"
#include "console/tables/columns.h"
#include "console/texts/rule_words.h"
#include "console/texts/scope_text.h"
#include "console/texts/store_type.h"
#include "console/texts/workflow_text.h"
#include "shared/api/rule_text.h"
#include "shared/client/dry_run_calls.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QRegularExpression>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::Environment;
using api::Project;

namespace {

/// The height reserved for the description of the effect and the dry run below it.
constexpr int roomForPreview = 144;

QString targetText(const api::EnvironmentTarget &target)
{
    QString text =
        target.secretRefPrefix.isEmpty()
            ? tr("All of %1").arg(storeTypeName(target.providerType))
            : u"%1: %2"_s.arg(storeTypeName(target.providerType), target.secretRefPrefix);
    if (target.clusterName)
        text += tr(", store %1").arg(*target.clusterName);
    if (target.kvMount)
        text += tr(", KV mount %1").arg(*target.kvMount);
    return text;
}

QString targetsText(const Environment &environment)
{
    QStringList lines;
    for (const api::EnvironmentTarget &target : environment.targets)
        lines.append(targetText(target));
    return lines.isEmpty() ? tr("None") : lines.join(u"; "_s);
}

api::WatchRule watchOf(const Environment &environment)
{
    return environment.watch.value_or(api::WatchRule());
}

api::WatchRule &watchIn(Environment &environment)
{
    return environment.watch ? *environment.watch : environment.watch.emplace();
}

/// Returns e.g. `Due after 90 days; Outside changes; Email: shop@example.org`.
QString watchText(const Environment &environment)
{
    const api::WatchRule rule = watchOf(environment);
    QStringList parts;
    if (rule.maxAgeSeconds > 0)
        parts.append(tr("Due after %1").arg(durationText(rule.maxAgeSeconds)));
    if (rule.outsideChanges)
        parts.append(tr("Outside changes"));
    if (!rule.notificationChannels.isEmpty())
        parts.append(channelsText(withHostsOnly(rule.notificationChannels)));
    return parts.isEmpty() ? tr("None") : parts.join(u"; "_s);
}

RuleEffect watchEffect(const Environment &environment)
{
    const api::WatchRule rule = watchOf(environment);
    const QString due = rule.maxAgeSeconds > 0
                            ? tr("Secrets are due for rotation %1 after their last change")
                                  .arg(durationText(rule.maxAgeSeconds))
                            : tr("Secrets are due for rotation only if they have a due date");
    const auto addresses = static_cast<int>(rule.notificationChannels.size());
    return {tr("%1. %2 notified about secrets due for rotation%3.")
                .arg(due,
                     addresses == 0 ? tr("No one is")
                                    : counted(addresses, tr("address is"), tr("addresses are")),
                     rule.outsideChanges ? tr(" and outside changes") : QString())};
}

Choices environmentStages()
{
    const auto all = stages();
    return {all.begin(), all.end()};
}

QString stageOf(const Environment &environment)
{
    return labelOfStage(environment.type.text());
}

std::vector<Column<Project>> projectColumns()
{
    return {nameColumn(u"name"_s, tr("Name"), 240, &Project::name),
            {u"status"_s, tr("Status"),
             [](const Project &row) { return row.isActive() ? tr("Active") : tr("Archived"); }},
            textColumn(u"owner"_s, tr("Owner"), 176, &Project::ownerTeamId),
            timeColumn(u"created"_s, tr("Created"), 136, &Project::createdAt)};
}

QString ownerOf(const Project &project)
{
    return project.ownerTeamId.isEmpty() ? tr("No owner")
                                         : tr("Owner: %1").arg(oneLine(project.ownerTeamId));
}

ListRow projectRow(const Project &project)
{
    std::vector<Chip> chips;
    if (!project.isActive())
        chips.push_back({tr("archived")});
    return {.kind = RowKind::TwoLines,
            .badge = {.icon = u"project"_s, .tone = Tone::Muted},
            .title = oneLine(project.name),
            .chips = std::move(chips),
            .note = ownerOf(project)};
}

/// True if the environment's name implies the stage, as `eu-staging` does but `pre-staging`
/// doesn't.
bool nameImpliesStage(const QString &name, const QString &stage)
{
    if (stage == api::toName(api::EnvironmentType::Prod))
        return api::endOfProduction(name) > 0;
    static const QRegularExpression separator(u"[^\\p{L}]+"_s);
    static const QStringList opposites{u"non"_s, u"not"_s, u"pre"_s};
    QString before;
    for (const QString &word : name.toLower().split(separator)) {
        if (word.startsWith(stage) && !opposites.contains(before))
            return true;
        before = word;
    }
    return false;
}

Confirmation projectRestoring(Session &session, const Project &project)
{
    return withEffect({.title = tr("Restore project “%1”?").arg(oneLine(project.name)),
                       .what = tr("New requests for this project will be allowed again."),
                       .action = tr("&Restore project"),
                       .isDanger = false},
                      session, {client::dry_run::restoringProject(project.id)});
}

Confirmation projectArchiving(const Project &project)
{
    return {.title = tr("Archive project “%1”?").arg(oneLine(project.name)),
            .what = tr("New requests for this project will be refused until you restore it."),
            .action = tr("&Archive project")};
}

Confirmation environmentRemoval(Session &session, const Environment &environment)
{
    return withEffect({.title = tr("Remove environment “%1”?").arg(oneLine(environment.name)),
                       .what = tr("Rules for this environment will no longer apply to its secrets. "
                                  "The environment cannot be restored."),
                       .action = tr("&Remove environment"),
                       .name = environment.name},
                      session, {client::dry_run::removingEnvironment(environment.id)});
}

void correctTargets(Environment &environment, const api::PathCheck &mistake)
{
    const auto targetAt = [](const api::Scope &place) -> api::EnvironmentTarget {
        const auto valueOf = [&place](const QString &key) -> std::optional<QString> {
            const auto found = place.find(key);
            return found == place.end() ? std::nullopt : std::optional(found->second);
        };
        return {.providerType = valueOf(u"provider_type"_s).value_or(QString()),
                .clusterName = valueOf(u"cluster_name"_s),
                .kvMount = valueOf(u"kv_mount"_s),
                .secretRefPrefix = valueOf(u"secret_ref_prefix"_s).value_or(QString())};
    };
    std::ranges::replace(environment.targets, targetAt(mistake.place),
                         targetAt(mistake.correction));
}

Section environmentSection(Session &session, ObjectPage &page, const Project &project,
                           const Environment &environment)
{
    const auto editing = [&](const QString &name, auto form, const QString &what,
                             const QString &notice) {
        const auto dialog = [=, &session](QWidget *parent) {
            return form(session, project, environment, parent);
        };
        return std::vector<Action>{{name, tr("Edit…"), page.opening(dialog, notice), what}};
    };
    const auto removal = [&session, id = environment.id](QObject *context,
                                                         client::ResponseCallback<void> done) {
        session.apis().projects.removeEnvironment(id, context, std::move(done));
    };
    const bool isProduction = environment.type == api::EnvironmentType::Prod;
    return {.name = u"environment-"_s + environment.name,
            .title = oneLine(environment.name),
            .action = {u"deleteEnvironment"_s, tr("Remove…"),
                       page.asking(environmentRemoval(session, environment), removal,
                                   tr("Environment removed.")),
                       tr("Its secrets will no longer belong to an environment")},
            .rest = {{.name = tr("Type of %1").arg(environment.name),
                      .lead = tr("Type"),
                      .text = isProduction ? Sentence().add(stageOf(environment), Emphasis::Bold)
                                           : Sentence(stageOf(environment)),
                      .actions = editing(u"editStage"_s, editStage,
                                         tr("Set the environment type, such as production"),
                                         tr("Type saved. It applies to new requests."))},
                     {.name = tr("Paths in %1").arg(environment.name),
                      .lead = tr("Paths"),
                      .text = oneLine(targetsText(environment)),
                      .actions = editing(u"editTargets"_s, editTargets,
                                         tr("Edit the paths that belong to this environment"),
                                         tr("Paths saved. They apply to new requests."))},
                     {.name = tr("Monitoring for %1").arg(environment.name),
                      .lead = tr("Monitoring"),
                      .text = oneLine(watchText(environment)),
                      .actions = editing(u"editWatch"_s, editWatch,
                                         tr("Set when secrets are due for rotation, and who is "
                                            "notified about due dates and outside changes"),
                                         tr("Monitoring settings saved."))}}};
}

DetailContent projectContent(Session &session, const Project &project, ObjectPage &page)
{
    DetailContent content{.title = oneLine(project.name),
                          .line = ownerOf(project),
                          .details = {{tr("Created"), exactText(project.createdAt)},
                                      {tr("Changed"), exactText(project.updatedAt)}}};
    if (!project.isActive())
        content.notes.push_back(
            {Tone::Info, withBoldStart(tr("This project is archived. New requests are refused."))});
    const auto environments = page.load<client::Page<Environment>>(
        u"environments"_s,
        callOf(session, &BrokerApis::projects, &client::ProjectApi::environments, project.id));
    if (!environments || environments->items.empty()) {
        content.sections.push_back(
            {.name = u"environments"_s,
             .title = tr("Environments"),
             .text = environments ? tr("No environments yet. Create some, such as dev and prod.")
                                  : environments.text});
        return content;
    }
    for (const Environment &environment : environments->items)
        content.sections.push_back(environmentSection(session, page, project, environment));
    return content;
}

} // namespace

PageEntry projectsPage()
{
    return pageOf({.id = u"projects"_s,
                   .title = tr("Projects"),
                   .icon = u"project"_s,
                   .permission = model::permissions::projectEdit},
                  projects);
}

Record<Project> projects(Session &session, NameDirectory & /*names*/)
{
    using client::ProjectApi;
    return {.one = tr("project"),
            .many = tr("projects"),
            .empty = {.title = tr("No projects"),
                      .detail = tr("A project groups a product's secrets. You can limit rules and "
                                   "roles to a project.")},
            .columns = projectColumns(),
            .searchHint = tr("Search projects"),
            .row = projectRow,
            .sections = std::bind_front(projectContent, std::ref(session)),
            .list = sortedByName<Project>(callOf(session, &BrokerApis::projects, &ProjectApi::list),
                                          [](const Project &each) { return each.name; }),
            .creation = {.name = u"newProject"_s,
                         .text = tr("&Create project…"),
                         .what = tr("Group a product's secrets into environments"),
                         .dialog = [&](const Project &,
                                       QWidget *parent) { return newProject(session, parent); },
                         .notice = always(tr("Project created. Next, add its environments."))},
            .actions = {
                {.name = u"activateProject"_s,
                 .text = tr("&Restore…"),
                 .what = tr("Allow new requests again"),
                 .question = std::bind_front(projectRestoring, std::ref(session)),
                 .call = callById(session, &BrokerApis::projects, &ProjectApi::setActive, true),
                 .notice = always(tr("Project restored.")),
                 .isShown = [](const Project &project) { return !project.isActive(); }},
                {.name = u"archiveProject"_s,
                 .text = tr("&Archive…"),
                 .what = tr("Block new requests. You can restore the project later"),
                 .question = projectArchiving,
                 .call = callById(session, &BrokerApis::projects, &ProjectApi::setActive, false),
                 .notice = always(tr("Project archived.")),
                 .isShown = &Project::isActive,
                 .isDangerous = true},
                {.name = u"newEnvironment"_s,
                 .text = tr("Create e&nvironment…"),
                 .what = tr("Add an environment to this project, such as dev or prod"),
                 .dialog = std::bind_front(newEnvironment, std::ref(session)),
                 .notice = always(tr("Environment created. Next, add its secret paths.")),
                 .placement = ActionPlacement::Main}}};
}

QDialog *newProject(Session &session, QWidget *parent)
{
    auto *form = new RecordForm<Project>(u"newProjectDialog"_s, tr("Create project"),
                                         tr("&Create project"), {}, parent);
    form->line(
        u"name"_s, tr("&Name"), &Project::name,
        {.tip = tr("For example, a product or team name"), .whenEmpty = tr("Enter a name.")});
    form->line(u"owner_team_id"_s, tr("&Owner"), &Project::ownerTeamId,
               {.tip = tr("The team responsible for this project"),
                .placeholder = tr("Team name (optional)")});
    form->showEffectOf(always(RuleEffect{
        tr("The project will have no secrets until you add an environment with paths.")}));
    return form->start(
        {.create = callOf(session, &BrokerApis::projects, &client::ProjectApi::create)});
}

QDialog *newEnvironment(Session &session, const Project &project, QWidget *parent)
{
    auto *form = new RecordForm<Environment>(
        u"newEnvironmentDialog"_s, tr("Create environment in “%1”").arg(oneLine(project.name)),
        tr("&Create environment"), {.projectId = project.id, .type = api::EnvironmentType::Dev},
        parent);
    QLineEdit *name = form->line(u"name"_s, tr("&Name"), &Environment::name,
                                 {.tip = tr("Rules match requests by this name"),
                                  .placeholder = tr("For example, dev"),
                                  .whenEmpty = tr("Enter a name.")});
    QComboBox *stage =
        form->choice(u"type"_s, tr("&Type"), &Environment::type, always(environmentStages()),
                     {.tip = tr("Rules and roles can apply to all environments of a given type")});
    // Guess the stage from the name until the user picks one. Policies depend on the stage, so it
    // should be right even if the user overlooks the field.
    const auto following =
        QObject::connect(name, &QLineEdit::textChanged, stage, [stage](const QString &typed) {
            int at = 0;
            for (int each = 0; each < stage->count(); ++each) {
                if (nameImpliesStage(typed, stage->itemData(each).toString()))
                    at = each;
            }
            stage->setCurrentIndex(at);
        });
    QObject::connect(stage, &QComboBox::activated, stage,
                     [following] { QObject::disconnect(following); });
    form->showEffectOf([](const Environment &typed) {
        return RuleEffect{
            tr("Rules and roles for the “%1” type will apply to this environment's requests.")
                .arg(stageOf(typed))};
    });
    return form->start(
        {.create = callOf(session, &BrokerApis::projects, &client::ProjectApi::createEnvironment)});
}

QDialog *editStage(Session &session, const Project &project, const Environment &environment,
                   QWidget *parent)
{
    auto *form = new RecordForm<Environment>(
        u"editStageDialog"_s,
        tr("Edit type of “%1” in “%2”").arg(oneLine(environment.name), oneLine(project.name)),
        tr("&Change type"), environment, parent);
    form->reserveRoom(roomForPreview);
    form->choice(u"type"_s, tr("&Type"), &Environment::type, always(environmentStages()),
                 {.tip = tr("Requests in production environments are highlighted")});
    form->showEffectOf([before = environment.type](const Environment &changed) -> RuleEffect {
        if (before == api::EnvironmentType::Prod && changed.type != before)
            return {tr("Rules and roles for production will no longer apply to new requests. You "
                       "need the permission “Edit rules” to do this."),
                    Tone::Warning};
        return {tr("Rules and roles for the “%1” type will apply to new requests.")
                    .arg(stageOf(changed))};
    });
    form->preview(session, [](const Environment &typed) {
        return DryRunCalls{client::dry_run::settingType(typed)};
    });
    const auto replace = [&session](const Environment &changed, const QByteArray &tag,
                                    QObject *context, client::ResponseCallback<void> done) {
        session.apis().projects.setEnvironmentType(changed.id, changed.type, tag, context,
                                                   std::move(done));
    };
    return form->start(
        {.get = callOf(session, &BrokerApis::projects, &client::ProjectApi::environment),
         .replace = replace});
}

QDialog *editWatch(Session &session, const Project &project, const Environment &environment,
                   QWidget *parent)
{
    static constexpr std::int64_t secondsOfDay = 24LL * 3600;
    constexpr int maxDays = 36'500;
    auto *form =
        new RecordForm<Environment>(u"editWatchDialog"_s,
                                    tr("Edit monitoring for “%1” in “%2”")
                                        .arg(oneLine(environment.name), oneLine(project.name)),
                                    tr("&Save settings"), environment, parent);
    const auto daysOf = [](const Environment &each) {
        return static_cast<int>(watchOf(each).maxAgeSeconds / secondsOfDay);
    };
    const auto setDays = [=](Environment &each, const int &days) {
        // An age set with sbctl may include hours, so only overwrite it if the number of days was
        // changed.
        if (days != daysOf(each))
            watchIn(each).maxAgeSeconds = days * secondsOfDay;
    };
    form->number(
        u"max_age_seconds"_s, tr("Maximum &age in days"), {daysOf, setDays}, 0, maxDays,
        {.tip = tr("If set to 0, secrets are due for rotation only if they have a due date")});
    form->check(u"outside_changes"_s, tr("&Outside changes"),
                tr("Report secrets changed, added or removed without a request"),
                {[](const Environment &each) { return watchOf(each).outsideChanges; },
                 [](Environment &each, const bool &isOn) { watchIn(each).outsideChanges = isOn; }},
                {.tip = tr("Outside changes are detected during discovery")});
    auto *channels = new ChannelsEditor(form);
    channels->offerOnlyAddresses();
    form->add(
        u"notification_channels"_s, tr("No&tifications"), channels, &ChannelsEditor::edited, {},
        {.fill =
             [=](const Environment &each) {
                 channels->setValue(watchOf(each).notificationChannels);
             },
         .read = [=](Environment &each) { watchIn(each).notificationChannels = channels->value(); },
         .describe =
             [](const Environment &each) {
                 return channelsText(watchOf(each).notificationChannels);
             },
         .problem = [=] { return channels->problem(); }});
    form->addBesideLabel(*channels, {channels->adder()});
    form->showEffectOf(watchEffect);
    form->reserveRoom(120);
    const auto replace = [&session](const Environment &changed, const QByteArray &tag,
                                    QObject *context, client::ResponseCallback<void> done) {
        session.apis().projects.setWatch(changed.id, watchOf(changed), tag, context,
                                         std::move(done));
    };
    return form->start(
        {.get = callOf(session, &BrokerApis::projects, &client::ProjectApi::environment),
         .replace = replace});
}

QDialog *editTargets(Session &session, const Project &project, const Environment &environment,
                     QWidget *parent)
{
    const QString name = oneLine(environment.name);
    // The title names the project, because several projects may have an environment with this name.
    auto *form = new RecordForm<Environment>(
        u"editTargetsDialog"_s,
        tr("Edit secret paths for “%1” in “%2”").arg(name, oneLine(project.name)),
        tr("&Save paths"), environment, parent);
    auto *targets = new TargetsEditor(form);
    form->add(u"targets"_s, tr("S&ecret paths"), targets, &TargetsEditor::edited, {},
              {.fill = [=](const Environment &each) { targets->setValue(each.targets); },
               .read = [=](Environment &each) { each.targets = targets->value(); },
               .describe = targetsText});
    form->showEffectOf(targetsEffect);
    form->reserveRoom(roomForPreview);
    form->preview(
        session,
        [](const Environment &typed) {
            return DryRunCalls{client::dry_run::settingTargets(typed)};
        },
        correctTargets);
    const auto replace = [&session, targets](const Environment &changed, const QByteArray &tag,
                                             QObject *context,
                                             client::ResponseCallback<void> done) {
        session.apis().projects.setTargets(
            changed.id, changed.targets, tag, context,
            [targets, done = std::move(done)](client::ApiResult<void> response) {
                if (response)
                    return done(std::move(response));
                client::ApiError error = response.error();
                // Rewrite the error's JSON pointers in terms of the lines and labels that the user
                // sees.
                const QString pointer = u"/targets"_s;
                for (core::ErrorDetail &detail : error.error.details) {
                    if (!detail.pointer.startsWith(pointer + u'/'))
                        continue;
                    detail.detail =
                        targets->describe(detail.pointer.mid(pointer.size()), detail.detail);
                    detail.pointer = pointer;
                }
                done(client::apiFailure(std::move(error)));
            });
    };
    return form->start(
        {.get = callOf(session, &BrokerApis::projects, &client::ProjectApi::environment),
         .replace = replace});
}

} // namespace sb::console
