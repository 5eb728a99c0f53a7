#include "console/requests/reveal/reveal_dialog.h"

#include "console/locks/plain_question.h"
#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "shared/api/access_text.h"
#include "shared/api/request_warnings.h"
#include "shared/lock/lock_file.h"
#include "shared/lock/order_request.h"

#include <algorithm>
#include <iterator>

#include <QKeyEvent>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Returns a banner that points out when the secret isn't locked, because the heading alone could
/// make it look like a locked secret.
Banner *makePlainNotice(const core::Result<OrderOfValues> &order, const api::AccessRequest &request,
                        QWidget *parent)
{
    auto *banner = new Banner(parent);
    const QString notice =
        order && !*order ? plainNotice(lock::shownLocationOf(request)) : QString();
    if (!notice.isEmpty())
        banner->showMessage(Tone::Info, notice);
    return banner;
}

Banner *makeValueWarnings(const api::AccessRequest &request, QWidget *parent)
{
    auto *banner = new Banner(parent);
    banner->setObjectName(u"warnings"_s);
    // Only show these two warnings, because the request may still carry others from when it was
    // pending.
    QStringList lines;
    for (const QStringView code : {u"read_before_change", u"changed_after_read"}) {
        if (const auto text = api::findWarning(request, code))
            lines.append(*text);
    }
    if (!lines.isEmpty())
        banner->showMessage(Tone::Warning, lines.join(u' '));
    return banner;
}

} // namespace

RevealDialog::RevealDialog(Session &session, const api::AccessRequest &request, QWidget *parent)
    : OnceDialog(session, {}, {}, parent), m_request(request),
      m_empty(makeLabel(TextRole::Muted, tr("No values."), this)), m_all(new ActionButton(this))
{
    setObjectName(u"revealDialog"_s);
    QString terms = tr("You can reveal each value once. After you close this window, the values "
                       "can no longer be shown.");
    if (!api::createsDatabaseUser(request) && (request.accessSeconds || request.accessRequestId))
        terms =
            tr("After you close this window, you can use “Reveal again” until your access ends.");
    if (api::createsDatabaseUser(request))
        terms = u"%1 %2"_s.arg(oneLine(api::ownDatabaseUserText(request)), terms).trimmed();
    else if (request.accessSeconds && !request.accessEndsAt)
        terms += u' ' + tr("Timed access starts with your first reveal and lasts %1.")
                            .arg(api::accessLengthText(*request.accessSeconds));
    showResult(
        {.subheading = terms, .afterLock = tr("The revealed values can no longer be shown.")});
    const QString secret = m_order && *m_order
                               ? tr("%1 (Locked)").arg(lock::placeText((*m_order)->order.secret))
                               : request.shownName();
    column().insertWidget(1, makePlainNotice(m_order, request, this));
    column().insertWidget(2, makeValueWarnings(request, this));
    showName(secret);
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
               m_request.isProduction() ? Chip{tr("Production"), Tone::Production} : Chip());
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
    session().requests().wraps(m_request.id, m_listCall, [this](auto response) {
        if (response)
            showValues(response->items);
        // Ignore a call that a login cancelled, because the list is reloaded afterwards.
        else if (response.error().kind != client::ApiError::Kind::Cancelled)
            showProblem(problemText(response.error()));
    });
}

void RevealDialog::showValues(const std::vector<api::WrapInfo> &wraps)
{
    const bool isFirst = m_values.empty();
    for (const api::WrapInfo &wrap : wraps) {
        const auto known =
            std::find_if(m_values.begin(), m_values.end(),
                         [&](const RevealedValue *each) { return each->id() == wrap.id; });
        if (known == m_values.end())
            add(wrap);
        else
            (*known)->update(wrap);
    }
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
    api::RevealSelection selection{.requestId = m_request.id, .isSealed = *m_order != nullptr};
    for (RevealedValue *row : rows) {
        selection.keys.append(row->keyName());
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
    session().broker().reveal({selection}, client::makeIdempotencyKey(), this, done);
}

QString RevealDialog::openPage(const std::vector<RevealedValue *> &rows, client::RevealedPage page)
{
    if (session().state() != Session::State::Locked)
        clearProblem();
    QString problem;
    for (client::RevealedValue &revealed : page.values) {
        // BrokerClient::reveal has checked that the page has only the keys of these rows.
        RevealedValue *row = *std::ranges::find(rows, revealed.keyName, &RevealedValue::keyName);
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
    if (const auto forgotten = forgetKeyOfValues(m_request.id, *m_order); !forgotten)
        showProblem(forgotten.error().message);
}

void RevealDialog::add(const api::WrapInfo &wrap)
{
    auto *value = new RevealedValue(session(), wrap, this);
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
