#include "console/identity/known_values.h"

#include "console/forms/list_dialog.h"
#include "console/pages/record_panel.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "console/tables/columns.h"
#include "shared/model/permission.h"

#include <map>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

constexpr int knownDays = 90;
constexpr int listedAtOnce = 1000;
const QString revealAction = u"wrap.retrieve"_s;
/// A value that the user has entered for another's request.
const QString entryAction = u"value.enter"_s;

using KnownSecrets = client::Page<KnownSecret>;

/// Reads reveals and entries from the audit trail, and their secrets and the writes from the
/// requests. Deleting it ends the search.
class KnownValueSearch final : public QObject
{
public:
    KnownValueSearch(Session &session, const QUuid &userId, QObject *parent,
                     client::PeopleCallback<KnownSecrets> done)
        : QObject(parent), m_session(session), m_user(core::toText(userId)), m_done(std::move(done))
    {
        fetchEvents(revealAction, {});
    }

private:
    void fetchEvents(const QString &action, const QString &cursor)
    {
        m_session.audit().list(
            {.actor = u"user:"_s + m_user, .action = action, .since = m_since},
            {.limit = listedAtOnce, .cursor = cursor}, this,
            [this, action](const client::ApiResult<client::Page<api::AuditEvent>> &answer) {
                if (!answer)
                    return m_done(client::apiFailure(answer));
                for (const api::AuditEvent &event : answer->items) {
                    if (event.status == api::AuditStatus::Success)
                        m_events[event.correlationId].push_back(event);
                }
                if (!answer->nextCursor.isEmpty())
                    return fetchEvents(action, answer->nextCursor);
                action == revealAction ? fetchEvents(entryAction, {}) : fetchRequests({});
            });
    }

    void fetchRequests(const QString &cursor)
    {
        m_session.requests().list(
            {.requesterId = m_user, .since = m_since}, {.limit = listedAtOnce, .cursor = cursor},
            this, [this](const client::ApiResult<client::Page<AccessRequest>> &answer) {
                if (!answer)
                    return m_done(client::apiFailure(answer));
                for (const AccessRequest &request : answer->items)
                    take(request);
                answer->nextCursor.isEmpty() ? fetchOlder() : fetchRequests(answer->nextCursor);
            });
    }

    /// A request can be older than the time that is searched, and its reveal within it.
    void fetchOlder()
    {
        if (m_events.empty())
            return finish();
        m_session.requests().get(m_events.begin()->first, this,
                                 [this](const client::ApiResult<AccessRequest> &answer) {
                                     if (!answer)
                                         return m_done(client::apiFailure(answer));
                                     take(*answer);
                                     fetchOlder();
                                 });
    }

    void take(const AccessRequest &request)
    {
        // After an unclear end, the values may be in the store.
        const bool isWritten =
            request.status == api::RequestStatus::Executed || !request.whatToCheck.isEmpty();
        if (const auto events = m_events.extract(request.id)) {
            for (const api::AuditEvent &event : events.mapped()) {
                const QString key = event.metadata["key_name"_L1].toString();
                if (event.action == revealAction)
                    note(request, &KnownSecret::revealed, key, event.occurredAt);
                // A correction may have kept the value.
                else if (isWritten || request.correctedById)
                    note(request, &KnownSecret::written, key, event.occurredAt);
            }
        }
        if (!request.isPatch() || !isWritten || core::toText(request.requesterId) != m_user)
            return;
        QStringList keys = request.targetKeys;
        // With a link, the requester may have entered the value.
        for (const api::AskedValue &asked : request.askedValues) {
            if (!asked.isByLink())
                keys.removeOne(asked.keyName);
        }
        for (const QString &key : keys) {
            // Nobody has seen a random value, or one that an undo has set back.
            if (!request.generatedValues.contains(key) && !request.removedKeys.contains(key) &&
                !request.undoesId)
                note(request, &KnownSecret::written, key, request.createdAt);
        }
    }

    void note(const AccessRequest &request, QStringList KnownSecret::*keys, const QString &key,
              core::Timestamp at)
    {
        const QStringList place{request.effectiveRef, request.targetProviderType,
                                request.clusterName.value_or(QString()),
                                request.kvMount.value_or(QString())};
        KnownSecret &known =
            m_known.try_emplace(place, KnownSecret{.id = request.id, .request = request})
                .first->second;
        if (!(known.*keys).contains(key))
            (known.*keys).append(key);
        known.lastAt = std::max(known.lastAt, at);
    }

    void finish()
    {
        KnownSecrets all;
        for (auto &[place, known] : m_known) {
            known.revealed.sort();
            known.written.sort();
            all.items.push_back(std::move(known));
        }
        m_done(std::move(all));
    }

    Session &m_session;
    QString m_user;
    client::PeopleCallback<KnownSecrets> m_done;
    core::Timestamp m_since = currentTime().plusSeconds(-std::int64_t{knownDays} * 86'400);
    /// By request, until that is known.
    std::map<QUuid, std::vector<api::AuditEvent>> m_events;
    std::map<QStringList, KnownSecret> m_known;
};

QString knownValuesText(const std::vector<KnownSecret> &secrets, const QString &name)
{
    if (secrets.empty())
        return tr("In the last %1 days, %2 has neither revealed nor written a value.")
            .arg(QString::number(knownDays), name);
    qsizetype revealed = 0;
    qsizetype written = 0;
    for (const KnownSecret &secret : secrets) {
        revealed += secret.revealed.size();
        written += secret.written.size();
    }
    const auto values = [](qsizetype count) {
        return counted(static_cast<int>(count), tr("value"), tr("values"));
    };
    const QString what = written == 0 ? tr("revealed %1").arg(values(revealed))
                         : revealed == 0
                             ? tr("written %1").arg(values(written))
                             : tr("revealed %1 and written %2").arg(values(revealed)).arg(written);
    return tr("In the last %1 days, %2 has %3.").arg(QString::number(knownDays), name, what);
}

QDialog *requestNewValues(const PageContext &context, const QString &name, const KnownSecret &known,
                          QWidget *parent)
{
    AccessRequest wanted = known.request;
    wanted.type = api::RequestType::Patch;
    wanted.targetKeys = known.revealed + known.written;
    wanted.targetKeys.removeDuplicates();
    wanted.generatedValues = {};
    wanted.askedValues = {};
    wanted.justification = tr("%1 knows these values, so they must be replaced.").arg(name);
    auto *dialog = new SubmitRequestDialog(context.session, context.store, parent);
    dialog->startWith(wanted);
    return dialog;
}

} // namespace

std::vector<Column<KnownSecret>> knownSecretColumns()
{
    const auto keys = [](const QString &id, const QString &title, QStringList KnownSecret::*list) {
        return Column<KnownSecret>{
            .id = id,
            .title = title,
            .text = [=](const KnownSecret &row) { return (row.*list).join(u", "_s); },
            .width = 176};
    };
    const auto store = [](const KnownSecret &row) {
        QStringList parts{row.request.targetProviderType,
                          row.request.clusterName.value_or(QString()),
                          row.request.kvMount.value_or(QString())};
        parts.removeAll(QString());
        return parts.join(u" · "_s);
    };
    return {{.id = u"secret"_s,
             .title = tr("Secret"),
             .text = [](const KnownSecret &row) { return row.request.effectiveRef; },
             .width = 240,
             .isName = true,
             .cut = Qt::ElideLeft},
            {.id = u"store"_s, .title = tr("Store"), .text = store, .width = 136},
            keys(u"revealed"_s, tr("Revealed"), &KnownSecret::revealed),
            keys(u"written"_s, tr("Written"), &KnownSecret::written),
            timeColumn(u"last"_s, tr("Last time"), 112, &KnownSecret::lastAt)};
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
        note->show(Tone::Info, tr("An auditor can see which values %1 has revealed.").arg(name));
        return note;
    }
    note->show(Tone::Info, tr("The console looks for values that %1 knows…").arg(name));
    new KnownValueSearch(
        context.session, user.id, note, [=](const client::ApiResult<KnownSecrets> &answer) {
            if (!answer)
                return note->show(Tone::Bad,
                                  tr("The search for values that %1 knows has failed. %2")
                                      .arg(name, problemText(answer.error())));
            const bool hasAny = !answer->items.empty();
            note->show(hasAny ? Tone::Warning : Tone::Info, knownValuesText(answer->items, name),
                       hasAny ? tr("&Show them…") : QString());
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
    const bool mayRequest = context.session.may(model::permissions::secretRequest);
    Record<KnownSecret> record{
        .one = tr("secret"),
        .many = tr("secrets"),
        .empty = {.icon = u"reveal"_s,
                  .title = tr("No values"),
                  .detail = knownValuesText({}, name)},
        .columns = knownSecretColumns(),
        .list =
            [context, id = user.id](const client::PageRequest &, QObject *caller,
                                    client::PeopleCallback<KnownSecrets> done) {
                new KnownValueSearch(context.session, id, caller, std::move(done));
            },
        .actions = {{.name = u"requestNewValues"_s,
                     .text = tr("&Request new values…"),
                     .what = tr("Opens a request to change these keys (Enter)"),
                     .dialog = std::bind_front(requestNewValues, context, user.name()),
                     .notice =
                         [](const KnownSecret &known) {
                             return tr("New values for %1 are requested.")
                                 .arg(oneLine(known.request.effectiveRef));
                         },
                     .isPossible = [=](const KnownSecret &) { return mayRequest; },
                     .isUsual = true}}};
    auto *dialog = new PlainDialog(parent);
    dialog->setObjectName(u"knownValuesDialog"_s);
    auto *panel = new RecordPanel<KnownSecret>(u"knownSecrets"_s, tr("Known values"),
                                               std::move(record), dialog);
    fillListDialog(*dialog, *panel, panel->buttons(), nullptr,
                   {.title = tr("Values that %1 has seen in the last %2 days")
                                 .arg(name, QString::number(knownDays)),
                    .close = tr("Closes this list (Esc)")},
                   {1120, 520});
    auto *result = new Banner(dialog);
    result->setObjectName(u"result"_s);
    static_cast<QVBoxLayout *>(dialog->layout())->insertWidget(2, result);
    panel->setChanged([result](const QString &notice) { result->show(Tone::Good, notice); });
    panel->reload();
    return dialog;
}

} // namespace sb::console
