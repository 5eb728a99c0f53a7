#include "console/login/second_factor_dialog.h"

#include "console/session/error_text.h"
#include "console/style/text_style.h"

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Returns the codes one per line, which suits password managers and printing.
core::SecretBytes linesOf(const client::RecoveryCodes &codes)
{
    std::size_t size = 0;
    for (const core::SecretBytes &code : codes)
        size += code.size() + 1;
    QByteArray text;
    text.reserve(static_cast<qsizetype>(size));
    for (const core::SecretBytes &code : codes) {
        if (!text.isEmpty())
            text += '\n';
        text += core::viewOf(code);
    }
    return core::SecretBytes::takeFrom(text);
}

} // namespace

SecondFactorDialog::SecondFactorDialog(Session &session, QWidget *parent)
    : OnceDialog(session, tr("Second factor"), tr("&Show key"), parent),
      m_text(makeLabel(TextRole::Body, {}, this)), m_key(new AppKeyView(this)),
      m_password(new PasswordField(this)), m_code(new CodeField(this)),
      m_securityKey(new SecurityKeyOffer(this)),
      m_isRequired(session.state() == Session::State::SecondFactorDue)
{
    setObjectName(u"secondFactorDialog"_s);
    m_text->setObjectName(u"text"_s);
    m_text->setWordWrap(true);
    column().insertWidget(1, m_text);
    column().insertWidget(2, m_key);
    makeRows();
    connect(&session, &Session::stateChanged, this, &SecondFactorDialog::follow);
    connect(m_key, &AppKeyView::forgotten, this,
            [this] { offerSetUp(tr("The key was deleted when the console locked.")); });
    const core::SecretBytes typed = m_isRequired ? session.takePassword() : core::SecretBytes();
    if (m_isRequired)
        offerSetUp(tr("This server requires a second factor."));
    if (!typed.isEmpty())
        begin(typed);
    else if (!m_isRequired)
        fetch();
}

void SecondFactorDialog::makeRows()
{
    m_password->setObjectName(u"password"_s);
    m_password->setToolTip(tr("The password you use to sign in"));
    m_code->setToolTip(tr("Each code works only once"));
    addField(u"/password"_s, tr("&Password"), m_password);
    addField(u"/code"_s, tr("C&ode"), m_code);
    form().addRow(QString(), m_securityKey);
    connect(m_securityKey, &SecurityKeyOffer::opened, m_code, qOverload<>(&QWidget::setFocus));
}

void SecondFactorDialog::go(Step step, const QString &text)
{
    m_step = step;
    m_text->setText(text);
    if (step != Step::Key)
        m_key->wipe();
    m_key->setVisible(step == Step::Key);
    setFieldVisible(*m_password, step == Step::Password || step == Step::Disable);
    setFieldVisible(*m_code, step == Step::Key || step == Step::Disable);
    setFieldVisible(*m_securityKey, step == Step::Disable && m_securityKey->hasPage());
    const bool isDisabling = step == Step::Disable;
    sendButton().setText(isDisabling         ? tr("&Disable second factor")
                         : step == Step::Key ? tr("&Enable second factor")
                                             : tr("&Show key"));
    setTone(sendButton(), isDisabling ? u"danger"_s : u"primary"_s);
    sendButton().setVisible(step != Step::Status);
    (step == Step::Key ? static_cast<PasswordField *>(m_code) : m_password)->setFocus();
    fit();
}

void SecondFactorDialog::fetch()
{
    setHeading(tr("Second factor"));
    go(Step::Status, tr("Loading…"));
    session().apis().secondFactor.get(call(), [this](const auto &response) {
        if (response)
            return showStatus(*response);
        m_text->clear();
        showProblem(problemText(response.error()));
    });
}

void SecondFactorDialog::showStatus(const api::SecondFactor &factor)
{
    m_isRequired = factor.isRequired;
    if (!factor.enabled)
        return offerSetUp({});
    // Another client has enabled the required second factor in the meantime.
    if (session().state() == Session::State::SecondFactorDue) {
        m_isSetUp = true;
        return done(Accepted);
    }
    m_hasSecurityKeys = factor.securityKeys > 0;
    setHeading(tr("Second factor"));
    const QString left =
        counted(static_cast<int>(factor.recoveryCodes), tr("recovery code"), tr("recovery codes"));
    QStringList sentences{tr("Your second factor is enabled, and you have %1 left. To switch "
                             "phones or get new recovery codes, disable and re-enable it.")
                              .arg(left)};
    if (m_hasSecurityKeys)
        sentences.append(tr("Disabling it will also remove %1.")
                             .arg(counted(static_cast<int>(factor.securityKeys), tr("security key"),
                                          tr("security keys"))));
    if (factor.recoveryCodes > 0)
        sentences.append(tr("If you have lost your phone, enter a recovery code."));
    if (m_hasSecurityKeys)
        sentences.append(tr("To use a security key instead, leave the code field empty for now."));
    go(Step::Disable, sentences.join(u' '));
}

void SecondFactorDialog::offerSetUp(const QString &before)
{
    setHeading(tr("Enable a second factor"));
    const QString what =
        tr("When you sign in with your password, you will also need a code from an authenticator "
           "app on your phone, such as Aegis, Google Authenticator or 1Password. Enabling this "
           "will end your other sessions and revoke your API tokens.");
    go(Step::Password, before.isEmpty() ? what : before + u' ' + what);
}

void SecondFactorDialog::send()
{
    const bool needsPassword = m_step != Step::Key;
    if (needsPassword && m_password->text().isEmpty())
        return showFault(u"/password"_s, tr("Enter your password."));
    // Allow an empty code here, because the server then responds with the page where a security key
    // can generate one.
    const bool wantsPage =
        m_step == Step::Disable && m_hasSecurityKeys && !m_securityKey->hasPage();
    if (m_step != Step::Password && !wantsPage && m_code->text().trimmed().isEmpty())
        return showFault(u"/code"_s, tr("Enter a code."));
    if (m_step == Step::Password)
        begin(m_password->take());
    else if (m_step == Step::Key)
        confirm();
    else
        disable();
}

void SecondFactorDialog::begin(const core::SecretBytes &password)
{
    session().apis().secondFactor.begin(password, call(), [this](auto response) {
        if (!response)
            return refused(response.error());
        // Don't show the key if the window was locked during the call.
        if (session().state() == Session::State::Locked)
            return;
        setHeading(tr("Scan the QR code"));
        m_key->setKey(std::move(response->secret), response->url);
        go(Step::Key, tr("Scan this code with your authenticator app, then enter the six-digit "
                         "code from the app."));
    });
}

void SecondFactorDialog::confirm()
{
    session().apis().secondFactor.confirm(m_code->take(), call(), [this](auto response) {
        if (!response)
            return refused(response.error());
        m_isSetUp = true;
        showCodes(*response);
    });
}

void SecondFactorDialog::showCodes(const client::RecoveryCodes &codes)
{
    m_key->wipe();
    m_key->hide();
    m_text->hide();
    showResult({.heading = tr("Your second factor is enabled"),
                .subheading = tr("If you lose your phone, sign in with one of these codes. Each "
                                 "code works only once. They will not be shown again."),
                .afterLock = tr("The recovery codes can no longer be shown. If you did not save "
                                "them, disable and re-enable your second factor.")});
    SecretReveal &row = addItem({.name = tr("Recovery codes")}, linesOf(codes));
    if (isActiveWindow())
        row.use(SecretReveal::Use::Show);
    if (session().state() == Session::State::SecondFactorDue)
        buttons().button(QDialogButtonBox::Cancel)->setText(tr("Continue"));
}

void SecondFactorDialog::disable()
{
    const auto typed = std::make_shared<core::SecretBytes>(m_password->take());
    session().apis().secondFactor.disable(
        *typed, m_code->take(), call(), [this, typed](auto response) {
            if (!response && response.error().error.code == core::ErrorCode::SecondFactorRequired)
                return askForCode(response.error(), *typed);
            if (!response)
                return refused(response.error());
            clearProblem();
            // A second factor is required, so the server accepts nothing else until a new one is
            // set up.
            if (m_isRequired)
                return session().demandSecondFactor(std::move(*typed));
            offerSetUp(
                tr("Your second factor is disabled. You can now set it up on another phone."));
        });
}

void SecondFactorDialog::askForCode(const client::ApiError &error,
                                    const core::SecretBytes &password)
{
    // Clear any “please wait” message that was shown during the call.
    clearProblem();
    // The password was correct, so put it back to be sent again with the code.
    m_password->setText(core::toText(password));
    m_securityKey->learn(error);
    if (!m_securityKey->hasPage())
        return showFault(u"/code"_s, tr("Enter a code."));
    setFieldVisible(*m_securityKey, true);
    m_code->setFocus();
    fit();
}

void SecondFactorDialog::refused(const client::ApiError &error)
{
    const core::ErrorCode code = error.error.code;
    // On WrongState, reload the status: either the response to an earlier attempt was lost, or
    // another client got there first.
    if (code == core::ErrorCode::WrongState)
        fetch();
    else if (code == core::ErrorCode::LockedOut && m_step == Step::Key)
        offerSetUp({});
    if (error.error.details.empty())
        showProblem(proofProblemText(error));
    else
        showRefusal(error);
}

void SecondFactorDialog::follow(Session::State state)
{
    // The embedded form is only used in the state SecondFactorDue, and the separate window only in
    // the other states. Close this one if it doesn't match the new state.
    if ((state == Session::State::SecondFactorDue) == isWindow())
        done(Rejected);
}

void SecondFactorDialog::reject()
{
    if (m_step == Step::Disable && asksToWait())
        return;
    // Don't cancel the call that confirms the first code, because its response has the recovery
    // codes, which would be lost. Any other call is safe to cancel.
    if (m_step != Step::Key)
        call().cancel();
    OnceDialog::reject();
}

void SecondFactorDialog::done(int result)
{
    session().disconnect(this);
    call().cancel();
    for (PasswordField *field : {m_password, static_cast<PasswordField *>(m_code)})
        field->forget();
    m_key->wipe();
    OnceDialog::done(result);
}

} // namespace sb::console

#include "moc_second_factor_dialog.cpp"
