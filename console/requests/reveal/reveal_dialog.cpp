#include "console/requests/reveal/reveal_dialog.h"

#include "console/locks/plain_question.h"
#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "shared/api/access_text.h"
#include "shared/api/request_warnings.h"
#include "shared/client/wrap_list.h"
#include "shared/lock/lock_file.h"
#include "shared/lock/order_request.h"

#include <algorithm>
#include <iterator>

#include <QKeyEvent>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

using Reads = std::vector<api::AccessRequest>;

/// Like orderToReveal(), but checks every read. A set can't contain locked secrets, so it has no
/// order.
core::Result<OrderOfValues> orderOfReads(const Reads &reads)
{
    if (reads.size() == 1)
        return orderToReveal(reads.front());
    for (const api::AccessRequest &read : reads) {
        const auto order = orderToReveal(read);
        if (!order)
            return order;
        if (*order)
            return core::failure(
                core::ErrorCode::InvalidValue,
                RevealDialog::tr("The server lists a locked secret in this set, which is not "
                                 "possible. Open each secret to reveal its values."));
    }
    return OrderOfValues();
}

/// Returns a banner that points out when a secret isn't locked, because the heading alone could
/// make it look like a locked secret.
Banner *makePlainNotice(const core::Result<OrderOfValues> &order, const Reads &reads,
                        QWidget *parent)
{
    auto *banner = new Banner(parent);
    if (!order || *order)
        return banner;
    QStringList lines;
    for (const api::AccessRequest &read : reads)
        lines.append(plainNotice(lock::shownLocationOf(read)));
    lines.removeAll(QString());
    lines.removeDuplicates();
    if (!lines.isEmpty())
        banner->showMessage(Tone::Info, lines.join(u'\n'));
    return banner;
}

Banner *makeValueWarnings(const Reads &reads, QWidget *parent)
{
    auto *banner = new Banner(parent);
    banner->setObjectName(u"warnings"_s);
    // Only show these two warnings, because a request may still carry others from when it was
    // pending.
    QStringList lines;
    for (const api::AccessRequest &read : reads) {
        QStringList texts;
        for (const QStringView code : {u"read_before_change", u"changed_after_read"}) {
            if (const auto text = api::findWarning(read, code))
                texts.append(*text);
        }
        if (texts.isEmpty())
            continue;
        if (reads.size() > 1)
            texts.prepend(oneLine(read.shownName()) + u':');
        lines.append(texts.join(u' '));
    }
    if (!lines.isEmpty())
        banner->showMessage(Tone::Warning, lines.join(u'\n'));
    return banner;
}

QString termsOfReads(const Reads &reads)
{
    const auto isRepeatable = [](const api::AccessRequest &read) {
        return !api::createsDatabaseUser(read) && (read.accessSeconds || read.accessRequestId);
    };
    const QString terms =
        std::ranges::all_of(reads, isRepeatable)
            ? RevealDialog::tr(
                  "After you close this window, you can use “Reveal again” until your access ends.")
            : RevealDialog::tr("You can reveal each value once. After you close this window, the "
                               "values can no longer be shown.");
    if (api::createsDatabaseUser(reads.front()))
        return u"%1 %2"_s.arg(oneLine(api::ownDatabaseUserText(reads.front())), terms).trimmed();
    for (const api::AccessRequest &read : reads) {
        if (read.accessSeconds && !read.accessEndsAt)
            return terms + u' ' +
                   RevealDialog::tr("Timed access starts with your first reveal and lasts %1.")
                       .arg(api::accessLengthText(*read.accessSeconds));
    }
    return terms;
}

} // namespace

RevealDialog::RevealDialog(Session &session, const api::AccessRequest &request, QWidget *parent)
    : RevealDialog(session, Reads{request}, parent)
{}

RevealDialog::RevealDialog(Session &session, std::vector<api::AccessRequest> reads, QWidget *parent)
    : OnceDialog(session, {}, {}, parent), m_reads(std::move(reads)),
      m_order(orderOfReads(m_reads)), m_empty(makeLabel(TextRole::Muted, tr("No values."), this)),
      m_all(new ActionButton(this))
{
    setObjectName(u"revealDialog"_s);
    showResult({.subheading = termsOfReads(m_reads),
                .afterLock = tr("The revealed values can no longer be shown.")});
    const QString secret = m_order && *m_order
                               ? tr("%1 (Locked)").arg(lock::placeText((*m_order)->order.secret))
                               : m_reads.front().shownName();
    column().insertWidget(1, makePlainNotice(m_order, m_reads, this));
    column().insertWidget(2, makeValueWarnings(m_reads, this));
    showName(isSet() ? tr("this set") : secret);
    const auto revealAll = [this] {
        m_isRevealingAll = true;
        // Focus the dialog, because hiding the button would move the focus to another widget.
        setFocus();
        revealNext();
    };
    m_all->setAction({.name = u"revealAll"_s,
                      .text = tr("Show all"),
                      .run = revealAll,
                      .what = tr("Show all values and delete them from the server")},
                     {});
    for (QWidget *tool : std::initializer_list<QWidget *>{m_empty, m_all}) {
        addTool(tool);
        tool->hide();
    }
    connect(&session, &Session::stateChanged, this, [this](Session::State state) {
        // Reload the list, because a login cancels any running call.
        if (state == Session::State::SignedIn)
            send();
    });
    connect(&m_listCall, &client::CallSlot::slowChanged, &busyBar(), &BusyBar::setBusy);
    send();
}

void RevealDialog::showName(const QString &secret)
{
    const QString heading = tr("Values in %1").arg(oneLine(secret));
    const bool fits =
        QFontMetrics(fontOf(TextRole::Heading)).horizontalAdvance(heading) <= scaled(400);
    setHeading(fits ? heading : tr("Values"),
               std::ranges::any_of(m_reads, &api::AccessRequest::isProduction)
                   ? Chip{tr("Production"), Tone::Production}
                   : Chip());
    // Keep the secret's name out of the window title, which other programs can read.
    setWindowTitle(tr("Reveal values"));
    if (fits)
        return;
    // Show a long name separately, because a heading can't wrap within a word and the name must not
    // be truncated.
    auto *name = new TextBlock(tr("Secret"), this);
    name->setFont(fontOf(TextRole::Strong));
    name->setIsName(true);
    name->setSentence(secret);
    column().insertWidget(1, name);
}

void RevealDialog::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Cancel))
        m_isRevealingAll = false;
    OnceDialog::keyPressEvent(event);
}

QString RevealDialog::status() const
{
    const bool isOpen = std::ranges::any_of(m_values, &RevealedValue::hasValue);
    std::optional<core::Timestamp> first;
    for (const RevealedValue *value : m_values) {
        if (isOpen ? value->hasValue() : value->isAvailable())
            first = std::min(first.value_or(value->end()), value->end());
    }
    if (!first)
        return {};
    const std::chrono::seconds left(
        std::max<std::int64_t>(1, first->seconds() - currentTime().seconds()));
    return (isOpen ? tr("Values will be cleared in %1.") : tr("Values expire in %1."))
        .arg(left < std::chrono::minutes(5) ? remainingText(left) : spanText(left));
}

void RevealDialog::send()
{
    if (!m_order)
        return showProblem(m_order.error().message);
    using Wraps = client::Page<api::ListedWrap>;
    const QUuid id = m_reads.front().id;
    const auto show = [this, id](const client::ApiResult<Wraps> &list) {
        // Ignore a call that a login cancelled, because the list is reloaded afterwards.
        if (!list && list.error().kind != client::ApiError::Kind::Cancelled)
            showProblem(problemText(list.error()));
        if (!list)
            return;
        const bool isFirst = m_values.empty();
        for (const api::ListedWrap &wrap : list->items)
            take(wrap, wrap.requestId.value_or(id));
        showValues(isFirst);
    };
    QObject *context = m_listCall.start();
    client::listWraps(session().broker(), id, isSet(), context, m_listCall.ending<Wraps>(show));
}

void RevealDialog::showValues(bool isFirst)
{
    m_empty->setVisible(m_values.empty());
    const auto next = std::find_if(m_values.begin(), m_values.end(),
                                   [](const RevealedValue *each) { return each->isAvailable(); });
    if (isFirst && next != m_values.end())
        (*next)->setFocus();
    revealNext();
    makeRoom();
}

void RevealDialog::revealNext()
{
    std::vector<RevealedValue *> left;
    std::ranges::copy_if(m_values, std::back_inserter(left), [](const RevealedValue *each) {
        return each->isAvailable() && !each->isLoading();
    });
    if (std::ranges::none_of(m_values, &RevealedValue::isAvailable))
        m_isRevealingAll = false;
    m_all->setVisible(!m_isRevealingAll && left.size() > 1);
    if (m_isRevealingAll && !left.empty()) {
        fetch(left);
        for (RevealedValue *row : left)
            row->use(SecretReveal::Use::Show);
    }
    showStatus();
    forgetKeyIfDone();
}

void RevealDialog::fetch(const std::vector<RevealedValue *> &rows)
{
    std::vector<api::RevealSelection> selections;
    for (RevealedValue *row : rows) {
        const QUuid id = m_requestIds.value(row);
        auto selection = std::ranges::find(selections, id, &api::RevealSelection::requestId);
        if (selection == selections.end())
            selection =
                selections.insert(selection, {.requestId = id, .isSealed = *m_order != nullptr});
        selection->keys.append(row->keyName());
        row->setLoading(true);
    }
    const auto done = [this, rows](client::ApiResult<client::RevealedPage> page) {
        for (RevealedValue *row : rows)
            row->setLoading(false);
        const QString problem = page ? openPage(rows, std::move(*page)) : problemText(page.error());
        if (problem.isEmpty())
            return revealNext();
        m_isRevealingAll = false;
        showProblem(problem);
        send();
    };
    session().broker().reveal(selections, client::makeIdempotencyKey(), this, done);
}

QString RevealDialog::openPage(const std::vector<RevealedValue *> &rows, client::RevealedPage page)
{
    if (session().state() != Session::State::Locked)
        clearProblem();
    QString problem;
    for (client::RevealedValue &revealed : page.values) {
        // BrokerClient::reveal has checked that the page has only the keys of these rows.
        RevealedValue *row = *std::ranges::find_if(rows, [&](const RevealedValue *each) {
            return m_requestIds.value(each) == revealed.requestId &&
                   each->keyName() == revealed.keyName;
        });
        if (auto value = openValue(*m_order, std::move(revealed)))
            row->open(std::move(*value));
        else
            problem = problemText(value.error());
    }
    return problem;
}

void RevealDialog::forgetKeyIfDone()
{
    const auto isToCome = [](const RevealedValue *each) {
        return each->isAvailable() || each->isLoading();
    };
    if (m_values.empty() || std::ranges::any_of(m_values, isToCome))
        return;
    if (const auto forgotten = forgetKeyOfValues(m_reads.front().id, *m_order); !forgotten)
        showProblem(forgotten.error().message);
}

void RevealDialog::take(const api::WrapInfo &wrap, const QUuid &requestId)
{
    if (const auto known = std::ranges::find(m_values, wrap.id, &RevealedValue::id);
        known != m_values.end())
        return (*known)->update(wrap);
    const auto read = std::ranges::find(m_reads, requestId, &api::AccessRequest::id);
    if (read == m_reads.end())
        return;
    auto *value = new RevealedValue(session(), wrap, this, isSet() ? read->shownName() : QString());
    m_requestIds.insert(value, requestId);
    addItem(*value);
    m_values.push_back(value);
    connect(value, &RevealedValue::valueWanted, this, [this, value] {
        clearProblem();
        if (!value->isLoading())
            fetch({value});
    });
    connect(value, &RevealedValue::forgotten, this, [this] { m_isRevealingAll = false; });
}

void RevealDialog::reject()
{
    // Don't reveal any more values while the user decides whether to close.
    m_isRevealingAll = false;
    if (std::ranges::any_of(m_values, &RevealedValue::isLoading))
        return askBeforeClosing(tr("A value is still loading, and the server no longer has a copy. "
                                   "Wait for it to load before you close this window."));
    OnceDialog::reject();
}

void RevealDialog::done(int result)
{
    m_isRevealingAll = false;
    OnceDialog::done(result);
}

} // namespace sb::console

#include "moc_reveal_dialog.cpp"
