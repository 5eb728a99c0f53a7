#include "console/requests/inbox/asked_value_banners.h"

#include "console/locks/known_locks.h"
#include "console/locks/plain_question.h"
#include "console/requests/submit/asked_value_dialogs.h"
#include "console/style/text_style.h"
#include "shared/core/wording.h"
#include "shared/lock/order_request.h"

namespace sb::console {

using namespace Qt::StringLiterals;

ValueLinkBanner::ValueLinkBanner(Session &session, QWidget *parent)
    : Banner(parent), m_session(session)
{
    setObjectName(u"valueLink"_s);
    hide();
    connect(this, &Banner::actionTriggered, this, &ValueLinkBanner::createLink);
}

void ValueLinkBanner::createLink()
{
    // Capture the ID and keys, because the banner may switch to another request while the
    // confirmation is open.
    const auto openDialog = [this, id = m_requestId, keys = m_keys] {
        auto *dialog = new ValueLinkDialog(m_session, id, keys, window());
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->open();
    };
    const auto open = secretsToConfirm({m_secret}, {});
    if (!open)
        showMessage(Tone::Bad, open.error().message);
    else if (open->empty())
        openDialog();
    else
        confirmPlain(*open, this, openDialog);
}

void ValueLinkBanner::follow(const api::AccessRequest &request)
{
    m_requestId = request.id;
    m_secret = lock::shownLocationOf(request);
    m_keys.clear();
    for (const api::AskedValue &value : request.askedValues) {
        if (value.isByLink() && !value.enteredAt)
            m_keys.append(value.keyName);
    }
    if (m_keys.isEmpty() || !request.isPending() || request.requesterId != m_session.user().id)
        return hide();
    if (const auto may = checkNotLocked(m_secret, tr("Requesting a value by link")); !may)
        return showMessage(Tone::Bad, may.error().message);
    showMessage(Tone::Info,
                tr("This request is waiting for a value. Send a link to the person who has it."),
                tr("Create link…"));
}

WantedValuesBanner::WantedValuesBanner(Session &session, QWidget *parent)
    : Banner(parent), m_session(session)
{
    setObjectName(u"wantedValues"_s);
    hide();
    connect(&m_session, &Session::refreshDue, this, [this](const ReceivedEvents &events) {
        // When the user is asked for a value, the server raises an event about that user. Events
        // about requests can only change or remove an entry in `m_wanted`, so they only matter if
        // it has entries or is still loading.
        const bool mayHaveAsks = !m_wanted.empty() || m_call.isRunning();
        if (mayHaveAsks ? mayChangeList(events) : mayChangeAnything(events))
            m_changes.noteChange();
    });
    // Poll, because a colleague who is asked for a value might not have access to the request, and
    // then receives no events about it.
    m_session.pollWhile(this, [this] { return !m_wanted.empty(); });
    connect(&m_session, &Session::stateChanged, this, [this] {
        m_call.cancel();
        m_wanted.clear();
        render();
        reload();
    });
    connect(this, &Banner::actionTriggered, this, [this] {
        auto *dialog = new EnterValueDialog(m_session, m_wanted, window());
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        connect(dialog, &QDialog::finished, this, &WantedValuesBanner::reload);
        dialog->open();
    });
    reload();
}

void WantedValuesBanner::reload()
{
    if (!m_session.isSignedIn())
        return;
    m_session.requests().wantedValues(m_call, [this](auto response) {
        // After an error, the next refresh tries again.
        if (response)
            m_wanted = std::move(response->items);
        render();
    });
}

void WantedValuesBanner::render()
{
    if (m_wanted.empty())
        return hide();
    const api::WantedValue &first = m_wanted.front();
    showMessage(Tone::Info,
                m_wanted.size() == 1
                    ? tr("%1 asked you for the value of %2.")
                          .arg(oneLine(first.requesterName), core::quoted(first.keyName))
                    : tr("You have been asked to enter %1 values.").arg(m_wanted.size()),
                tr("Enter value…"));
}

} // namespace sb::console

#include "moc_asked_value_banners.cpp"
