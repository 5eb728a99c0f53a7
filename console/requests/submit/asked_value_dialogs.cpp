#include "console/requests/submit/asked_value_dialogs.h"

#include "console/locks/known_locks.h"
#include "console/locks/plain_question.h"
#include "console/requests/fields/key_card.h"
#include "console/requests/fields/value_file.h"
#include "console/requests/fields/value_question.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "shared/core/person_text.h"
#include "shared/model/request_warning.h"

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

core::Result<void> checkMayEnter(const api::WantedValue &wanted)
{
    return checkNotLocked(lock::wantedSecretOf(wanted), tr("Entering a value for someone else"));
}

} // namespace

ValueLinkDialog::ValueLinkDialog(Session &session, const QUuid &requestId, const QStringList &keys,
                                 QWidget *parent)
    : OnceDialog(session, tr("Create link"), tr("&Create link"), parent), m_requestId(requestId),
      m_key(new QComboBox(this))
{
    setObjectName(u"valueLinkDialog"_s);
    m_key->setObjectName(u"key"_s);
    for (const QString &key : keys)
        m_key->addItem(oneLine(key), key);
    addField(u"/key_name"_s, tr("&Key"), m_key);
    m_key->setToolTip(tr("The key that still needs a value"));
    auto *effect = new Banner(this);
    effect->showMessage(Tone::Info,
                        tr("Anyone with the link can enter this value once, without an account. "
                           "Any earlier link for this key will stop working."));
    addBelowForm(*effect);
}

void ValueLinkDialog::send()
{
    session().requests().createLink(
        m_requestId, m_key->currentData().toString(), call(), [this](auto response) {
            if (!response)
                return fail(response.error());
            showResult(
                {.heading = tr("Link created"),
                 .subheading = tr("Send this link only to the person who has the value. It can be "
                                  "used once and is valid until %1. It will not be shown again.")
                                   .arg(exactText(response->link.expiresAt)),
                 .afterLock = tr("The link can no longer be shown. If you haven't sent it, create "
                                 "a new one.")});
            addItem({.name = tr("Link")}, std::move(response->url));
        });
}

DeclineValueDialog::DeclineValueDialog(Session &session, const api::WantedValue &wanted,
                                       QWidget *parent)
    : FormDialog(tr("Decline this request?"), tr("&Decline request"), Enter::DoesNothing, parent),
      m_session(session), m_requestId(wanted.requestId), m_reason(new QPlainTextEdit(this))
{
    setObjectName(u"declineValueDialog"_s);
    m_reason->setObjectName(u"reason"_s);
    m_reason->setTabChangesFocus(true);
    m_reason->setFixedHeight(fontMetrics().height() * 3 + spacing::two);
    addField(u"/reason"_s, tr("&Reason"), m_reason,
             tr("Visible to anyone who can see this request. Don't include secrets."));
    addEffect(Tone::Info, tr("This will close the entire request for %1.")
                              .arg(oneLine(wanted.shownName().left(160))));
    setTone(sendButton(), u"danger"_s);
    m_reason->setFocus();
}

void DeclineValueDialog::send()
{
    const QString reason = m_reason->toPlainText().trimmed();
    if (reason.isEmpty())
        return showFault(u"/reason"_s, tr("Enter a reason."));
    QObject *context = call().start();
    m_session.requests().decline(m_requestId, reason, key().text(), context, closing<void>());
}

EnterValueDialog::EnterValueDialog(Session &session, std::vector<api::WantedValue> wanted,
                                   QWidget *parent)
    : FormDialog(tr("Enter value"), tr("&Send value"), Enter::DoesNothing, parent),
      m_session(session), m_wanted(std::move(wanted)), m_choice(new QComboBox(this)),
      m_facts(new FactList(this)), m_typed(new PasswordField(this)),
      m_hints(makeLabel(TextRole::Muted, {}, this))
{
    setObjectName(u"enterValueDialog"_s);
    m_choice->setObjectName(u"wanted"_s);
    m_choice->setToolTip(tr("Values you have been asked to enter"));
    m_choice->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    for (const api::WantedValue &one : m_wanted)
        m_choice->addItem(oneLine(tr("%1 in %2").arg(one.keyName, one.shownName())));
    addRow(tr("&Key"), m_choice);
    setFieldVisible(*m_choice, m_wanted.size() > 1);
    form().addRow(m_facts);
    m_typed->setObjectName(u"value"_s);
    m_typed->setToolTip(tr("What you enter here will not be shown in the request"));
    addField(u"/value"_s, tr("&Value"), m_typed);
    addEffect(Tone::Info, tr("The value will not be shown in the request. You will not be able to "
                             "change it later or vote on the request."));
    addBesideLabel(*m_typed,
                   {linkWithMnemonic({.name = u"loadFile"_s,
                                      .text = tr("&Load file…"),
                                      .run = [this] { chooseFile(); },
                                      .what = tr("Use a file's entire contents, unchanged")},
                                     this)});
    m_hints->setWordWrap(true);
    form().addRow(QString(), m_hints);
    addToFooter(*linkWithMnemonic({.name = u"decline"_s,
                                   .text = tr("&Decline…"),
                                   .run = [this] { decline(); },
                                   .what = tr("Reject the request instead of entering a value")},
                                  this));
    connect(m_choice, &QComboBox::currentIndexChanged, this, &EnterValueDialog::showChosen);
    connect(m_typed, &QLineEdit::textEdited, this, &EnterValueDialog::showHints);
    // The field truncated the input, so discard it. Queued, because the field is still processing
    // that input.
    connect(
        m_typed, &QLineEdit::inputRejected, this,
        [this] {
            forget();
            showFault(u"/value"_s,
                      tr("The value is too long for this field. Load it from a file."));
        },
        Qt::QueuedConnection);
    showChosen();
    m_typed->setFocus();
}

const api::WantedValue &EnterValueDialog::chosen() const
{
    return m_wanted.at(static_cast<std::size_t>(m_choice->currentIndex()));
}

core::SecretBytes EnterValueDialog::value() const
{
    QByteArray utf8 = m_typed->text().toUtf8();
    return utf8.isEmpty() ? m_loaded.clone() : core::SecretBytes::takeFrom(utf8);
}

void EnterValueDialog::showChosen()
{
    // Clear the value, so that it can't be sent to a different secret than it was entered for.
    forget();
    const api::WantedValue &wanted = chosen();
    m_facts->setFacts(
        {{tr("Key"), m_wanted.size() > 1 ? QString() : wanted.keyName, true},
         {tr("Requester"), core::personText(wanted.requesterName, wanted.requesterEmail)},
         {tr("Note"), wanted.note},
         {tr("Destination"), api::destinationOf(wanted)},
         {tr("Warning"), wanted.requesterHasAccess.value_or(false)
                             ? model::warningText(u"requester_has_access"_s)
                             : QString()},
         {tr("Expires"), exactText(wanted.expiresAt)}});
    clearProblem();
    if (const auto may = checkMayEnter(wanted); !may)
        showProblem(may.error().message);
    else if (const QString notice = plainNotice(lock::wantedSecretOf(wanted)); !notice.isEmpty())
        showProblem(notice);
}

void EnterValueDialog::showHints()
{
    const core::SecretBytes entered = value();
    showValueNotes(*m_hints, entered.isEmpty() ? nullptr : &entered);
    m_typed->setPlaceholderText(
        m_loaded.isEmpty()
            ? QString()
            : tr("%1, from a file")
                  .arg(counted(static_cast<int>(m_loaded.size()), tr("byte"), tr("bytes"))));
}

void EnterValueDialog::chooseFile()
{
    askForValueFile(*this, tr("Load value from file"), [this](auto value) {
        if (!value)
            return showFault(u"/value"_s, value.error().message);
        m_typed->forget();
        m_loaded = std::move(*value);
        forgetFault(*m_typed);
        showHints();
    });
}

void EnterValueDialog::decline()
{
    auto *dialog = new DeclineValueDialog(m_session, chosen(), this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this, &QDialog::accept);
    dialog->open();
}

void EnterValueDialog::forget()
{
    m_typed->forget();
    m_loaded = {};
    showHints();
}

void EnterValueDialog::send()
{
    const core::SecretBytes entered = value();
    // `sendTo` will refuse an empty value or a locked secret, so don't ask about value problems
    // first.
    const bool isRefused = entered.isEmpty() || !checkMayEnter(chosen());
    confirmDoubts(isRefused ? QStringList() : valueProblems(chosen().keyName, entered), this,
                  [this] { sendTo({}); });
}

void EnterValueDialog::sendTo(const lock::Secrets &confirmed)
{
    if (const auto may = checkMayEnter(chosen()); !may)
        return showProblem(may.error().message);
    const core::SecretBytes entered = value();
    if (entered.isEmpty())
        return showFault(u"/value"_s, tr("Enter the value, or load it from a file."));
    const auto open = secretsToConfirm({lock::wantedSecretOf(chosen())}, confirmed);
    if (!open)
        return showProblem(open.error().message);
    if (!open->empty())
        return confirmPlain(*open, this, [this, secrets = *open] { sendTo(secrets); });
    QObject *context = call().start();
    m_session.requests().enterValue(chosen().requestId, chosen().keyName, entered, key().text(),
                                    context, closing<void>());
}

void EnterValueDialog::done(int result)
{
    forget();
    FormDialog::done(result);
}

} // namespace sb::console

#include "moc_asked_value_dialogs.cpp"
