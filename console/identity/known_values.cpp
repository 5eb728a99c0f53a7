#include "console/identity/known_values.h"

#include "console/forms/list_dialog.h"
#include "console/pages/record_panel.h"
#include "console/requests/submit/change_several_dialog.h"
#include "console/tables/columns.h"
#include "console/widgets/banner.h"
#include "shared/api/store_rules.h"
#include "shared/client/report_api.h"
#include "shared/contract/routes.h"
#include "shared/model/permission.h"

#include <algorithm>
#include <map>
#include <memory>

#include <QSet>
#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::KnownValue;
using api::KnownValueReport;
using api::KnownValueState;

namespace {

using KnownValuesResponse = client::ApiResult<KnownValueReport>;

void fetchKnownPage(Session &session, const QUuid &userId, const client::PageRequest &page,
                    QObject *caller, client::ResponseCallback<KnownValueReport> done)
{
    const client::ReportApi reports(session.apis().broker);
    reports.knownValues({{contract::query_names::userId, core::toText(userId)}}, page, caller,
                        std::move(done));
}

/// Fetches all remaining pages and appends them to `report`. Pass an empty report to start.
void fetchKnownValues(Session &session, const QUuid &userId, const KnownValueReport &report,
                      QObject *caller, const client::ResponseCallback<KnownValueReport> &done)
{
    constexpr int largestKnownPage = 1000;
    fetchKnownPage(session, userId, {.limit = largestKnownPage, .cursor = report.nextCursor},
                   caller, [&session, userId, report, caller, done](KnownValuesResponse page) {
                       if (!page)
                           return done(std::move(page));
                       page->items.insert(page->items.begin(), report.items.begin(),
                                          report.items.end());
                       if (report.summary)
                           page->summary = report.summary;
                       if (page->nextCursor.isEmpty())
                           return done(std::move(page));
                       fetchKnownValues(session, userId, *page, caller, done);
                   });
}

void showKnownSummary(Banner &banner, const KnownValueReport &report, const QString &action = {})
{
    const api::KnownValueSummary summary = report.summary.value_or(api::KnownValueSummary{});
    const bool isSettled = summary.current + summary.unclear == 0 && report.archiveNote.isEmpty();
    banner.showMessage(isSettled ? Tone::Info : Tone::Warning, oneLine(summary.text), action);
}

bool isMoreUrgentValue(const KnownValue &left, const KnownValue &right)
{
    const auto rank = [](const KnownValue &row) {
        return row.state == KnownValueState::Current ? 0 : row.mayBeInUse() ? 1 : 2;
    };
    return rank(left) < rank(right);
}

SecretToChange secretOfValue(const KnownValue &row)
{
    client::RequestDraft draft{{.targetProviderType = row.provider, .targetSecretRef = row.path}};
    if (row.store.isEmpty())
        draft.unnamedStore = true;
    else
        draft.clusterName = row.store;
    if (row.projectId)
        draft.project = core::toText(*row.projectId);
    if (!row.environment.isEmpty())
        draft.environment = row.environment;
    if (!row.kvMount.isEmpty())
        draft.targetProviderConfig.insert(u"kvMount"_s, row.kvMount);
    if (row.allKeys && row.provider == api::typeWithWholeValues)
        draft.targetProviderConfig.insert(api::wholeValueOption, true);
    return {.name = row.secret, .draft = draft};
}

/// Returns the secrets of the chosen rows, each with all of its keys that may be in use. A row for
/// a whole secret gets a separate entry, because it needs its own request.
std::vector<SecretToChange> secretsOfValues(const std::vector<KnownValue> &rows,
                                            const std::function<bool(const KnownValue &)> &isChosen)
{
    std::vector<SecretToChange> secrets;
    std::map<std::pair<QUuid, bool>, std::size_t> places;
    for (const KnownValue &row : rows) {
        if (row.mayBeInUse() && isChosen(row) &&
            places.try_emplace({row.secretId, row.allKeys}, secrets.size()).second)
            secrets.push_back(secretOfValue(row));
    }
    for (const KnownValue &row : rows) {
        const auto place = places.find({row.secretId, row.allKeys});
        if (row.mayBeInUse() && place != places.end())
            secrets[place->second].draft.targetKeys.append(row.key);
    }
    return secrets;
}

bool needsNewValue(const KnownValue &row)
{
    return row.mayBeInUse() && !row.openChangeId;
}

/// Returns the actions for the list in `dialog`. `rows` holds the list's rows. The forms that the
/// actions open show their outcome in `result`.
std::vector<RecordAction<KnownValue>>
knownValueActions(Session &session, const QString &name,
                  const std::shared_ptr<std::vector<KnownValue>> &rows, QDialog *dialog,
                  Banner *result)
{
    const bool mayRequest = session.may(model::permissions::secretRequest);
    const auto formFor = [&session, name, rows, dialog,
                          result](const std::function<bool(const KnownValue &)> &isChosen) {
        auto *form = new ChangeSeveralDialog(
            session, secretsOfValues(*rows, isChosen),
            tr("%1 knows these values, so they must be replaced.").arg(name), dialog);
        QObject::connect(
            form, &ChangeSeveralDialog::noticeRaised, result,
            [result](const Notice &notice) { result->showMessage(notice.tone, notice.text); });
        return form;
    };
    const auto formForSelected = [formFor, dialog](const KnownValue &current, QWidget *) {
        TablePanel &list = *dialog->findChild<TablePanel *>();
        QSet<QString> ids;
        for (const int row : list.view().selectedSourceRows())
            ids.insert(list.filter().table().rowId(row));
        if (ids.isEmpty())
            ids.insert(core::toText(current.id));
        return formFor(
            [&ids](const KnownValue &row) { return ids.contains(core::toText(row.id)); });
    };
    return {
        {.name = u"requestNewValues"_s,
         .text = tr("&Request new values…"),
         .what = tr(
             "Replace the values this user knows in the selected secrets, all in one form (Enter)"),
         .dialog = formForSelected,
         .isPossible = [=](const KnownValue &row) { return mayRequest && row.mayBeInUse(); },
         .isUsual = true},
        {.name = u"requestAll"_s,
         .text = tr("Request &all…"),
         .what = tr(
             "Replace all values this user knows in one form, except those with a pending change"),
         .dialog = [formFor](const KnownValue &, QWidget *) { return formFor(needsNewValue); },
         .isPossible = [=](const KnownValue &row) { return mayRequest && needsNewValue(row); },
         .isForAll = true}};
}

} // namespace

std::vector<Column<KnownValue>> knownValueColumns()
{
    return {
        {.id = u"secret"_s,
         .title = tr("Secret"),
         .text = &KnownValue::secret,
         .width = 240,
         .isName = true,
         .cut = Qt::ElideLeft},
        {.id = u"key"_s,
         .title = tr("Key"),
         .text = [](const KnownValue &row) { return row.allKeys ? tr("All keys") : row.key; },
         .width = 176},
        {.id = u"state"_s,
         .title = tr("State"),
         .text =
             [](const KnownValue &row) {
                 return row.note.isEmpty() ? row.state.text()
                                           : u"%1: %2"_s.arg(row.state.text(), row.note);
             },
         .width = 208,
         .less = isMoreUrgentValue,
         .tone =
             [](const KnownValue &row) { return row.mayBeInUse() ? Tone::Warning : Tone::Good; }},
        {.id = u"open_change"_s,
         .title = tr("Pending change"),
         .text =
             [](const KnownValue &row) {
                 return row.openChangeId ? tr("change pending") : QString();
             },
         .width = 112,
         .exact =
             [](const KnownValue &row) {
                 return row.openChangeId ? core::toText(*row.openChangeId) : QString();
             }},
        {.id = u"known_by"_s,
         .title = tr("Known via"),
         .text = [](const KnownValue &row) { return row.knownBy.text(); },
         .width = 96},
        timeColumn(u"known_at"_s, tr("Known since"), 112, &KnownValue::knownAt)};
}

bool seesKnownValues(const Session &session)
{
    return session.may(model::permissions::auditRead) &&
           session.may(model::permissions::requestReadAll);
}

QWidget *knownValuesNote(const PageContext &context, const api::User &user, QWidget *parent)
{
    auto *note = new Banner(parent);
    note->setObjectName(u"knownValues"_s);
    const QString name = oneLine(user.name());
    if (!seesKnownValues(context.session)) {
        note->showMessage(Tone::Info, tr("An auditor can see which values %1 knows.").arg(name));
        return note;
    }
    note->showMessage(Tone::Info, tr("Looking for values that %1 knows…").arg(name));
    fetchKnownPage(
        context.session, user.id, {.limit = 1}, note, [=](const KnownValuesResponse &page) {
            if (!page)
                return note->showMessage(Tone::Warning,
                                         tr("Could not count the values that %1 knows. %2")
                                             .arg(name, problemText(page.error())));
            showKnownSummary(*note, *page, page->items.empty() ? QString() : tr("&Show them…"));
        });
    QObject::connect(note, &Banner::actionTriggered, note, [=] {
        QDialog *dialog = showKnownValues(context, user, parent);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->open();
    });
    return note;
}

QDialog *showKnownValues(const PageContext &context, const api::User &user, QWidget *parent)
{
    const QString name = oneLine(user.name());
    auto *dialog = new PlainDialog(parent);
    dialog->setObjectName(u"knownValuesDialog"_s);
    auto *summary = new Banner(dialog);
    summary->setObjectName(u"knownSummary"_s);
    summary->hide();
    const auto rows = std::make_shared<std::vector<KnownValue>>();
    const auto list = [context, summary, rows, id = user.id](
                          const client::PageRequest &, QObject *caller,
                          const client::ResponseCallback<client::Page<KnownValue>> &done) {
        const auto take = [summary, rows, done](const KnownValuesResponse &report) {
            if (!report)
                return done(client::apiFailure(report));
            showKnownSummary(*summary, *report);
            *rows = report->items;
            std::ranges::stable_sort(*rows, isMoreUrgentValue);
            done(client::Page<KnownValue>{.items = *rows});
        };
        fetchKnownValues(context.session, id, {}, caller, take);
    };
    auto *result = new Banner(dialog);
    result->setObjectName(u"result"_s);
    Record<KnownValue> record{
        .one = tr("value"),
        .many = tr("values"),
        .empty = {.icon = u"reveal"_s,
                  .title = tr("No values"),
                  .detail = tr("The server has no record of %1 knowing any values.").arg(name)},
        .columns = knownValueColumns(),
        .list = list,
        .actions = knownValueActions(context.session, name, rows, dialog, result)};
    auto *panel =
        new RecordPanel<KnownValue>(u"knownRows"_s, tr("Known values"), std::move(record), dialog);
    QVBoxLayout &column = fillListDialog(
        *dialog, *panel, panel->buttons(), nullptr,
        {.title = tr("Values known to %1").arg(name), .close = tr("Close this list (Esc)")},
        {1120, 520});
    column.insertWidget(1, summary);
    column.insertWidget(3, result);
    panel->view().allowSeveral();
    panel->reload();
    return dialog;
}

} // namespace sb::console
