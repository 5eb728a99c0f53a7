#include "console/inventory/secret_detail.h"

#include "console/inventory/compare_dialog.h"
#include "console/inventory/secret_content.h"
#include "console/inventory/secret_history_dialog.h"
#include "console/pages/records.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/requests/submit/change_several_dialog.h"
#include "console/requests/submit/delete_dialog.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "console/requests/submit/undo_dialog.h"
#include "console/requests/text/decision_text.h"
#include "console/requests/view/set_members.h"
#include "console/style/time_text.h"
#include "console/texts/key_text.h"
#include "console/texts/secret_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_text.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <ranges>

#include <QClipboard>
#include <QGuiApplication>
#include <QMenu>
#include <QRegularExpression>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::RequestType;
using api::SecretDetails;

namespace {

constexpr qsizetype maxSiblings = 3;
constexpr std::size_t openRequestsAtFirst = 3;
constexpr int entriesOfHistory = 8;

SecretToChange toChange(const api::DiscoveredSecret &secret)
{
    client::RequestDraft draft{
        {.targetProviderType = secret.providerType, .targetSecretRef = secret.secretRef}};
    if (const QString mount = mountOf(secret); !mount.isEmpty())
        draft.targetProviderConfig.insert(u"kvMount"_s, mount);
    draft.clusterName = secret.clusterName;
    if (secret.projectId)
        draft.project = core::toText(*secret.projectId);
    draft.environment = secret.environment;
    return {.name = secret.shownName(), .draft = draft};
}

InboxPage &inboxBeside(const Page &page)
{
    return *page.window()->findChild<InboxPage *>();
}

} // namespace

SecretDetail::SecretDetail(Page &page, const PageContext &context)
    : m_page(page), m_context(context), m_view(new DetailView(tr("Secret"), &page))
{
    makeFooter();
    m_keysPause.setSingleShot(true);
    m_keysPause.callOnTimeout(this, [this] {
        m_details.expire();
        if (m_page.isVisible())
            render();
    });
    renewEachMinute(this, [this] {
        if (m_page.isVisible())
            render();
    });
}

void SecretDetail::makeFooter()
{
    using Placement = DetailView::Placement;
    const auto add = [this](Placement placement, const QString &name, const QString &text,
                            const QString &what, const std::function<void()> &run) {
        QPushButton *button = m_view->addToFooter(placement, name, text, what);
        connect(button, &QPushButton::clicked, this, run);
        return button;
    };
    m_compare = add(Placement::Link, u"compare"_s, tr("Compare…"),
                    tr("Compare keys and plain values with another secret or folder"),
                    [this] { compare(); });
    m_link = add(Placement::Link, u"copyLink"_s, tr("Copy link"), tr("Copy a link to this secret"),
                 [this] {
                     QGuiApplication::clipboard()->setText(m_secret.url);
                     m_page.showNotice({.text = tr("Link copied.")});
                 });
    m_edit =
        add(Placement::Link, u"editWatch"_s, tr("&Edit monitoring…"),
            tr("Set the due date and whether to ignore outside changes"), [this] { editWatch(); });
    m_delete =
        add(Placement::Link, u"deleteSecret"_s, tr("Delete…"),
            tr("Request to delete this secret and all its keys"), [this] { requestDelete(); });
    m_read = add(Placement::Button, u"read"_s, tr("&Read…"),
                 tr("Request to view the values of the selected keys, or of all keys"),
                 [this] { request(preset(RequestType::Read)); });
    m_rotate = add(Placement::Button, u"rotate"_s, tr("Ro&tate…"),
                   tr("Request random values for the selected keys, or for the passwords"),
                   [this] { rotate(); });
    m_change =
        add(Placement::Main, u"change"_s, tr("&Change…"),
            tr("Request new values. Hold Shift or Ctrl to select multiple secrets in the list"),
            [this] {
                if (m_rows.size() > 1)
                    changeSeveral(m_rows)->preferSet();
                else
                    request(preset(RequestType::Patch));
            });
    m_undoDelete =
        add(Placement::Main, u"undoDelete"_s, tr("&Undo deletion…"),
            tr("Request to restore the secret and its values"), [this] { undoDelete(); });
}

void SecretDetail::show(std::vector<api::DiscoveredSecret> rows)
{
    m_rows = std::move(rows);
    follow(m_rows.size() == 1 ? m_rows.front().id : QUuid());
    render();
}

void SecretDetail::showId(const QUuid &id, const QString &name)
{
    m_rows.clear();
    m_name = name;
    follow(id);
    lookUpKeys();
}

void SecretDetail::follow(const QUuid &id)
{
    if (std::exchange(m_id, id) == id)
        return;
    m_ticked.clear();
    m_showsAllRequests = false;
    m_lookedUp.reset();
    m_keysPause.stop();
    m_details.follow(core::toText(id));
    m_requests.follow(core::toText(id));
}

void SecretDetail::refresh()
{
    m_details.expire();
    m_requests.expire();
    render();
}

void SecretDetail::lookUpKeys()
{
    m_lookedUp.emplace();
    m_details.expire();
    render();
}

Loaded<SecretDetails> SecretDetail::loadDetails(const QUuid &id)
{
    const auto details = m_details.load<SecretDetails>(
        core::toText(id),
        [&](QObject *context, const client::ResponseCallback<SecretDetails> &done) {
            const client::InventoryApi &inventory = m_context.session.apis().inventory;
            if (!m_lookedUp || m_lookedUp->contains(id))
                return inventory.details(id, context, done);
            m_lookedUp->insert(id);
            // Only a response to GET has plain values.
            inventory.refresh(id, context, [&inventory, id, context, done](const auto &response) {
                if (response && response->listsPlainKeys)
                    inventory.details(id, context, done);
                else
                    done(response);
            });
        });
    if (details && details->isRefreshing && !m_keysPause.isActive())
        m_keysPause.start(keysPause);
    return details;
}

void SecretDetail::render()
{
    if (!m_context.session.isSignedIn())
        return;
    m_secret = {};
    m_siblings.clear();
    if (m_id.isNull() && m_rows.empty())
        return m_view->hide();
    if (m_id.isNull())
        return renderSeveral();
    const Loaded<SecretDetails> details = loadDetails(m_id);
    // Disable Rotate while the keys are loading, because the form would otherwise ask for a key
    // name.
    m_rotate->setEnabled(details.value != nullptr || details.status != 0);
    if (details) {
        m_secret = *details;
    } else if (!m_rows.empty()) {
        m_secret = detailsOfRow(m_rows.front());
        m_secret.mayRequest = m_context.session.may(model::permissions::secretRequest);
    }
    DetailContent content = m_secret.id.isNull()
                                ? DetailContent{.title = m_name.isEmpty() ? tr("Secret") : m_name}
                                : contentOfSecret(m_secret, [this] { acknowledge(); });
    if (details) {
        addOpenRequests(content);
        content.sections = {keys(), history()};
    } else {
        content.sections = {{.name = u"keys"_s, .title = tr("Keys"), .text = details.text}};
    }
    m_view->setContent(core::toText(m_id), content, m_secret.source);
    offerButtons();
}

void SecretDetail::renderSeveral()
{
    Section names{.name = u"secrets"_s};
    for (const api::DiscoveredSecret &row : m_rows)
        names.lines.push_back({.name = tr("Secret"), .title = oneLine(row.shownName())});
    m_view->setContent(
        {}, {.title = tr("%1 secrets selected").arg(m_rows.size()), .sections = {names}}, {});
    offerButtons();
}

void SecretDetail::offerButtons()
{
    const bool isSeveral = m_rows.size() > 1;
    QList<QPushButton *> buttons;
    if (!m_secret.id.isNull() || m_rows.size() == 2)
        buttons << m_compare;
    if (!m_secret.url.isEmpty())
        buttons << m_link;
    if (m_secret.mayEdit)
        buttons << m_edit;
    const auto deleted = knownDeleteOf(m_secret);
    // A missing secret's row doesn't say whether it was deleted, so we can't tell until the details
    // arrive.
    const bool mayBeDeleted =
        m_secret.state == api::SecretState::Missing && m_secret.keysText.isEmpty();
    if (m_secret.mayRequest && m_secret.state == api::SecretState::Present)
        buttons << m_delete;
    if (m_secret.mayRequest && !deleted && !mayBeDeleted)
        buttons << m_read << m_rotate;
    if (m_secret.mayRequest)
        buttons << m_change;
    if (deleted && !deleted->requestId.isNull())
        buttons << m_undoDelete;
    if (isSeveral && m_context.session.may(model::permissions::secretRequest))
        buttons << m_change;
    const bool isRole = api::factsOf(m_secret.location.providerType).createsDatabaseUsers;
    m_read->setText(isRole ? tr("&Request user…") : tr("&Read…"));
    if (isRole)
        buttons.removeIf([this](const QPushButton *button) {
            return button == m_delete || button == m_rotate || button == m_change ||
                   button == m_compare;
        });
    m_change->setText(isSeveral ? tr("&Change %1…").arg(m_rows.size()) : tr("&Change…"));
    m_view->offer(buttons);
}

void SecretDetail::fillMenu(QMenu &menu)
{
    if (!m_id.isNull())
        menu.addAction(tr("Look up keys\tEnter"), this, [this] { lookUpKeys(); });
    for (const QPushButton *button :
         {m_read, m_rotate, m_change, m_delete, m_undoDelete, m_compare, m_edit, m_link}) {
        if (m_view->offers(button))
            menu.addAction(button->text(), button, &QPushButton::click)
                ->setEnabled(button->isEnabled());
    }
}

void SecretDetail::addOpenRequests(DetailContent &content)
{
    using Requests = client::Page<api::AccessRequest>;
    const auto open = m_requests.load<Requests>(
        u"open"_s, [&](QObject *context, const client::ResponseCallback<Requests> &done) {
            m_context.session.requests().list(
                {.secretId = core::toText(m_id), .isOpen = true, .withSummary = true},
                {.limit = 1000}, context, done);
        });
    if (open.status != 0)
        content.notes.push_back(
            {.tone = Tone::Bad, .text = tr("Could not load open requests. %1").arg(open.text)});
    if (!open)
        return;
    const std::size_t all = open->items.size();
    const std::size_t shown = m_showsAllRequests ? all : std::min(all, openRequestsAtFirst);
    for (std::size_t at = 0; at < shown; ++at)
        content.notes.push_back(noteOfOpenRequest(
            open->items[at], m_page.linkTo(u"inbox"_s, core::toText(open->items[at].id))));
    const auto unfold = [this] {
        m_showsAllRequests = true;
        render();
    };
    if (shown < all)
        content.notes.push_back(
            {.text = tr("%1 requests are open or have active timed access.").arg(all),
             .action = {.name = u"showAllRequests"_s,
                        .text = tr("Show all"),
                        .run = unfold,
                        .what = tr("Show older entries")}});
}

Section SecretDetail::keys()
{
    std::vector<ComparedSecret> compared{{.details = m_secret}};
    QStringList remarks;
    for (const QString &id : m_secret.siblings.mid(0, maxSiblings)) {
        const Loaded<SecretDetails> sibling = loadDetails(QUuid(id));
        if (sibling)
            compared.push_back(
                {.details = *sibling,
                 .open = m_page.linkTo(m_page.info().id,
                                       secretArgument(sibling->id, sibling->shownName()))});
        else if (sibling.status != 0)
            remarks.append(
                tr("Could not load one of the other environments. %1").arg(sibling.text));
    }
    for (const ComparedSecret &sibling : compared | std::views::drop(1))
        m_siblings.push_back(sibling.details);
    if (m_secret.siblings.size() > maxSiblings)
        remarks.append(
            tr("There are %1 secrets with this name in other environments. Showing the first %2.")
                .arg(m_secret.siblings.size())
                .arg(maxSiblings));
    Section section = sectionOfKeys(compared, [this](const QString &key) {
        const auto toggle = [this, key] {
            if (!m_ticked.removeOne(key))
                m_ticked.append(key);
            render();
        };
        return m_secret.mayRequest ? Tick{m_ticked.contains(key), toggle} : Tick();
    });
    section.action = {.name = u"lookUpKeys"_s,
                      .text = tr("Look up"),
                      .run = [this] { lookUpKeys(); },
                      .what = tr("Ask an agent for the key names (Enter in the list)")};
    remarks.removeDuplicates();
    section.text = remarks.join(u' ');
    return section;
}

Section SecretDetail::history()
{
    using Entries = client::Page<api::SecretHistoryEntry>;
    const auto entries = m_requests.load<Entries>(
        u"history"_s, [&](QObject *context, const client::ResponseCallback<Entries> &done) {
            m_context.session.apis().inventory.history(m_id, {}, {.limit = entriesOfHistory},
                                                       context, done);
        });
    Section section{.name = u"history"_s,
                    .title = tr("History"),
                    .aside = oneLine(api::withLocalTimes(m_secret.historyNote)),
                    .text = entries.text};
    if (!entries)
        return section;
    section.text = oneLine(m_secret.watchNote);
    if (entries->items.empty()) {
        section.text = m_secret.watchNote.isEmpty()
                           ? tr("There are no outside changes, and no executed requests that you "
                                "have access to.")
                           : tr("There are no executed requests that you have access to. %1")
                                 .arg(oneLine(m_secret.watchNote));
        return section;
    }
    for (const api::SecretHistoryEntry &entry : entries->items) {
        const QUuid id = entry.requestId.value_or(QUuid());
        const auto undoEntry = [this, id, entry] {
            if (entry.mayOpenRequest)
                undo(id);
            else
                undoTeamChange(entry);
        };
        section.steps.push_back(
            stepOfHistory(entry, m_page.linkTo(u"inbox"_s, core::toText(id)), undoEntry));
    }
    section.action = {
        .name = u"wholeHistory"_s,
        .text = entries->nextCursor.isEmpty() ? tr("Search and export…") : tr("Show all…"),
        .run = [this] { showSecretHistory(m_context.session, m_secret, m_page)->open(); },
        .what = tr("Open the full history to filter or export it")};
    return section;
}

api::AccessRequest SecretDetail::preset(RequestType type) const
{
    api::AccessRequest wanted = requestAbout(m_secret, type);
    wanted.targetKeys = keyNamesOf(m_secret);
    if (type == RequestType::Read || wanted.targetKeys.size() > 1)
        wanted.targetKeys.removeIf([this](const QString &key) { return !m_ticked.contains(key); });
    return wanted;
}

void SecretDetail::request(const api::AccessRequest &wanted, bool isRotation)
{
    auto *dialog = new SubmitRequestDialog(m_context.session, m_context.store, m_page.window());
    dialog->startAt(m_secret, wanted, isRotation);
    inboxBeside(m_page).openSubmit(dialog);
}

void SecretDetail::requestNew()
{
    auto *dialog = new SubmitRequestDialog(m_context.session, m_context.store, m_page.window());
    dialog->startEmpty();
    inboxBeside(m_page).openSubmit(dialog);
}

ChangeSeveralDialog *SecretDetail::changeSeveral(const std::vector<api::DiscoveredSecret> &rows)
{
    auto secrets = rows | std::views::transform(toChange) | std::ranges::to<std::vector>();
    auto *dialog =
        new ChangeSeveralDialog(m_context.session, std::move(secrets), {}, m_page.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &ChangeSeveralDialog::noticeRaised, &m_page, &Page::showNotice);
    connect(dialog, &QDialog::finished, &m_page, &Page::refresh);
    dialog->open();
    return dialog;
}

void SecretDetail::compare()
{
    const bool isPair = m_rows.size() == 2;
    auto *dialog = new CompareDialog(
        m_context.session, isPair ? m_rows.front().shownName() : m_secret.shownName(),
        isPair ? std::vector{detailsOfRow(m_rows.back())} : m_siblings, m_page.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    // The comparison has made agents read the secrets again.
    connect(dialog, &QDialog::finished, this, &SecretDetail::refresh);
    dialog->open();
}

void SecretDetail::rotate()
{
    api::AccessRequest wanted = preset(RequestType::Patch);
    // By default, only rotate passwords. A random value for a host name, or for a token issued by
    // another system, would break the application.
    static const QRegularExpression password(u"passw(or)?d$"_s,
                                             QRegularExpression::CaseInsensitiveOption);
    if (wanted.targetKeys.isEmpty())
        wanted.targetKeys = keyNamesOf(m_secret).filter(password);
    // If no keys are known, the user enters the key's name in the form.
    if (m_secret.keys.empty())
        wanted.targetKeys = QStringList{QString()};
    for (const QString &key : wanted.targetKeys)
        wanted.generatedValues.insert(key, QJsonObject());
    request(wanted, true);
}

void SecretDetail::requestDelete()
{
    auto *dialog = new DeleteSecretDialog(
        m_context.session, m_secret, requestAbout(m_secret, RequestType::Patch), m_page.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &DeleteSecretDialog::submitted, this, [this](const api::AccessRequest &sent) {
        m_page.showNotice({.text = submissionNotice(sent)});
        m_page.refresh();
    });
    dialog->open();
}

void SecretDetail::undoDelete()
{
    const auto deleted = knownDeleteOf(m_secret);
    // The secret may have changed while the menu was open.
    if (!deleted)
        return;
    // Build the request here instead of fetching it, because the user may be allowed to undo a
    // delete without being allowed to see its request.
    api::AccessRequest done = requestAbout(m_secret, RequestType::Patch);
    done.id = deleted->requestId;
    done.effectiveRef = m_secret.location.effectiveRef;
    done.deletesSecret = true;
    inboxBeside(m_page).undo(done);
}

void SecretDetail::undo(const QUuid &requestId)
{
    m_context.session.requests().get(requestId, m_undoCall, [this](const auto &change) {
        if (!change)
            return m_page.showNotice({.text = problemText(change.error()), .tone = Tone::Bad});
        if (!change->setId)
            return inboxBeside(m_page).undo(*change);
        fetchSetMembers(m_context.session, *change->setId, m_undoCall,
                        [this, change = *change](const client::ApiResult<SetMembers> &members) {
                            if (members)
                                inboxBeside(m_page).undo(change, *members);
                            else
                                m_page.showNotice(
                                    {.text = problemText(members.error()), .tone = Tone::Bad});
                        });
    });
}

void SecretDetail::undoTeamChange(const api::SecretHistoryEntry &entry)
{
    using Changes = client::ApiResult<client::Page<api::FinishedChange>>;
    const auto open = [this, id = entry.id](const Changes &changes) {
        if (!changes)
            return m_page.showNotice({.text = problemText(changes.error()), .tone = Tone::Bad});
        SetMembers members;
        for (const api::FinishedChange &change : changes->items)
            members.push_back(change.asRequest());
        const auto chosen = std::ranges::find(members, id, &api::AccessRequest::id);
        if (chosen == members.end())
            return m_page.showNotice(
                {.text = tr("You can no longer undo this change."), .tone = Tone::Bad});
        inboxBeside(m_page).undo(*chosen, members);
    };
    const client::RequestApi &requests = m_context.session.requests();
    if (entry.setId)
        requests.changesOfSet(*entry.setId, m_undoCall, open);
    else
        requests.changesById(core::toText(entry.id), m_undoCall, open);
}

void SecretDetail::acknowledge()
{
    if (!m_secret.changedOutsideAt || m_acknowledgement.isRunning())
        return;
    m_context.session.apis().inventory.acknowledge(
        m_id, *m_secret.changedOutsideAt, m_acknowledgement, [this](const auto &response) {
            if (response)
                m_page.showNotice(
                    {.text = tr("The change was marked as expected in the audit trail.")});
            else
                m_page.showNotice({.text = problemText(response.error()), .tone = Tone::Bad});
            m_page.refresh();
        });
}

void SecretDetail::editWatch()
{
    QDialog *dialog = editSecretWatch(m_context.session, m_secret, m_page.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this,
            [this] { m_page.showNotice({.text = tr("Monitoring settings saved.")}); });
    // Refresh even on cancel, because one of the form's two calls may already have succeeded.
    connect(dialog, &QDialog::finished, &m_page, &Page::refresh);
    dialog->open();
}

} // namespace sb::console
