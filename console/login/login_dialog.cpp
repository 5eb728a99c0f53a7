#include "console/login/login_dialog.h"

#include "console/forms/confirm_dialog.h"
#include "console/session/error_text.h"
#include "console/session/server_search.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"

#include <algorithm>

#include <QKeyEvent>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Longer than the pause between two keystrokes.
constexpr std::chrono::milliseconds typingPause(500);

} // namespace

LoginDialog::LoginDialog(Session &session, ProfileStore &store, CredentialStore &credentials,
                         const QString &why, QWidget *parent)
    : FormDialog(tr("Sign in"), tr("Sign &in"), Enter::Sends, parent), m_session(session),
      m_store(store), m_credentials(credentials), m_intro(makeLabel(TextRole::Muted, {}, this)),
      m_servers(new QComboBox(this)), m_email(new QLineEdit(this)),
      m_password(new PasswordField(this)), m_code(new CodeField(this)),
      m_securityKey(new SecurityKeyOffer(this)),
      m_remember(new QCheckBox(tr("&Keep me signed in on this computer"), this)),
      m_notKept(makeLabel(TextRole::Muted, tr("This computer's keychain is not available."), this)),
      m_connection(this), m_remove(new QPushButton(tr("Re&move this server…"), this)),
      m_advanced(new QPushButton(tr("A&dvanced"), this)), m_withProvider(new QPushButton(this)),
      m_question(new CertificateQuestion(this))
{
    setObjectName(u"loginDialog"_s);
    m_typing.setSingleShot(true);
    if (!why.isEmpty()) {
        auto *reason = new Banner(this);
        reason->setObjectName(u"reason"_s);
        reason->showMessage(Tone::Info, why);
        column().insertWidget(1, reason);
        m_typing.start(typingPause);
    }
    m_intro->setWordWrap(true);
    column().insertWidget(column().count() - 1, m_intro);
    makeRows();
    makeButtons();
    column().addWidget(m_question);
    connect(&m_session, &Session::stateChanged, this, &LoginDialog::follow);
    connect(&m_session, &Session::signInFailed, this, &LoginDialog::refused);
    connect(&m_provider, &ProviderSignIn::providerChanged, this, [this] {
        if (m_step == Step::SignIn)
            showButtons();
        showRows();
        if (hidesPassword())
            focusSignIn();
    });
    // Show progress until the server returns the session.
    connect(&m_provider, &ProviderSignIn::browserReturned, this,
            [this] { Q_UNUSED(call().start()) });
    connect(&m_typing, &QTimer::timeout, this, &LoginDialog::focusSignIn);
    const QString current = m_session.profile().id;
    fillServers(current.isEmpty() ? m_store.lastUsedId() : current);
    askKeychain();
}

void LoginDialog::makeRows()
{
    m_servers->setObjectName(u"servers"_s);
    m_servers->setToolTip(tr("Choose a server or add a new one"));
    m_email->setObjectName(u"email"_s);
    m_email->setToolTip(tr("The email address for your Secret Broker account"));
    m_password->setObjectName(u"password"_s);
    m_password->setToolTip(tr("The console never stores your password"));
    m_remember->setObjectName(u"remember"_s);
    m_remember->setToolTip(tr("Store your session (not your password) in the system keychain"));
    addRow(tr("Se&rver"), m_servers);
    addField(u"/email"_s, tr("&Email"), m_email);
    addField(u"/password"_s, tr("&Password"), m_password);
    m_code->setToolTip(tr("Each code works only once"));
    addField(u"/code"_s, tr("C&ode"), m_code);
    form().addRow(QString(), m_securityKey);
    connect(m_securityKey, &SecurityKeyOffer::opened, m_code, qOverload<>(&QWidget::setFocus));
    m_remember->setMinimumHeight(scaled(32));
    form().addRow(QString(), m_remember);
    m_notKept->setObjectName(u"notKept"_s);
    m_notKept->setWordWrap(true);
    form().addRow(QString(), m_notKept);
    m_withProvider->setObjectName(u"withProvider"_s);
    m_withProvider->setToolTip(tr("Sign in with your browser. No Secret Broker password needed."));
    m_withProvider->setAutoDefault(false);
    form().addRow(QString(), m_withProvider);
    connect(m_withProvider, &QPushButton::clicked, this, &LoginDialog::signInWithProvider);
    addField(u"/server"_s, tr("Server &address"), m_connection.address);
    addField(u"/plain_http"_s, {}, m_connection.plainHttp);
    m_connection.plainHttp->setAccessibleName(tr("Allow unencrypted HTTP"));
    m_connection.plainHttp->setAccessibleDescription(m_connection.plainHttp->toolTip());
    addField(u"/name"_s, tr("Server &name"), m_connection.name);
    addField(u"/environment"_s, tr("Envir&onment"), m_connection.environment,
             tr("Production servers have a label next to their name."));
    addField(u"/ca_file"_s, tr("CA &file"), m_connection.caFile,
             tr("Optional. Defaults to the system's certificate authorities."));
    addField(u"/pin"_s, tr("&Trusted certificate"), m_connection.pin,
             tr("Optional. If set, no other certificate is accepted."));
    m_remove->setObjectName(u"removeServer"_s);
    m_remove->setToolTip(tr("Delete this server's settings and saved session from this computer"));
    m_remove->setAutoDefault(false);
    setTone(*m_remove, u"link"_s);
    form().addRow(QString(), m_remove);
    connect(m_servers, &QComboBox::activated, this, &LoginDialog::serverChosen);
    // If the user types an email address, they don't want to link the account that was identified
    // in the browser.
    connect(m_email, &QLineEdit::textEdited, this, [this] {
        if (m_provider.wantsPassword())
            m_provider.cancel();
    });
    connect(m_remove, &QPushButton::clicked, this, &LoginDialog::removeServer);
    connect(m_connection.address, &QLineEdit::textChanged, this, &LoginDialog::showRows);
}

void LoginDialog::makeButtons()
{
    m_advanced->setObjectName(u"advanced"_s);
    m_advanced->setToolTip(tr("Server name, environment and certificate"));
    m_advanced->setCheckable(true);
    m_advanced->setAutoDefault(false);
    setTone(*m_advanced, u"link"_s);
    buttons().addButton(m_advanced, QDialogButtonBox::ResetRole);
    connect(m_advanced, &QPushButton::toggled, this, [this] {
        showButtons();
        showRows();
    });
    connect(m_question, &CertificateQuestion::confirmedChanged, &sendButton(),
            &QPushButton::setEnabled);
}

void LoginDialog::go(Step step)
{
    m_step = step;
    switch (step) {
    case Step::Server:
        setHeading(tr("Connect to your server"));
        m_intro->setText(tr("Enter the address of your Secret Broker server. If you don't know it, "
                            "ask your administrator."));
        break;
    case Step::Certificate:
        setHeading(CertificateQuestion::titleFor(m_candidate));
        break;
    case Step::SignIn:
        setHeading(tr("Sign in"));
        break;
    case Step::Code:
        setHeading(tr("Enter a code"));
        m_intro->setText(tr("Enter the code for %1 from your authenticator app. If you have lost "
                            "your phone, enter a recovery code. If you have no recovery codes, an "
                            "administrator can remove your second factor.")
                             .arg(oneLine(m_candidate.email)));
        break;
    case Step::Browser:
        setHeading(tr("Continue in your browser"));
        m_intro->setText(tr("Sign in with %1 on the page that just opened in your browser. The "
                            "console will continue automatically.")
                             .arg(oneLine(m_provider.provider())));
        break;
    }
    showButtons();
    showRows();
    if (step == Step::Server)
        m_connection.address->setFocus();
    else if (step == Step::SignIn)
        focusSignIn();
    else
        focusFirstField();
}

void LoginDialog::showButtons()
{
    const bool isQuestion = m_step == Step::Certificate;
    const bool isWaiting = m_step == Step::Browser;
    QPushButton &send = sendButton();
    send.setText(isQuestion               ? tr("&Trust certificate")
                 : isWaiting              ? tr("&Open browser again")
                 : m_step == Step::Server ? tr("&Connect")
                 : m_step == Step::SignIn && hidesPassword()
                     ? tr("Sign in &with %1").arg(oneLine(m_provider.provider()))
                     : tr("Sign &in"));
    send.setEnabled(!isQuestion);
    // The user may still be holding Enter from the button that opened the browser, so don't make
    // this the default button while waiting.
    send.setAutoDefault(!isWaiting);
    send.setDefault(!isWaiting);
    const bool hasBack = isQuestion || m_step == Step::Code ||
                         (m_step == Step::Server && !m_store.profiles().empty());
    QPushButton &cancel = *buttons().button(QDialogButtonBox::Cancel);
    cancel.setText(hasBack ? tr("Back") : tr("Cancel"));
    cancel.setToolTip(hasBack || isWaiting ? tr("Go back without making changes (Esc)")
                                           : tr("Close this window (Esc)"));
    // When the form is embedded in the main window, there are no pages to return to, so “Cancel” is
    // hidden.
    cancel.setVisible(hasBack || isWaiting || isWindow());
}

void LoginDialog::focusSignIn()
{
    if (m_step != Step::SignIn)
        return;
    if (m_typing.isActive())
        setFocus();
    else if (hidesPassword())
        sendButton().setFocus();
    else
        (m_email->text().isEmpty() ? m_email : static_cast<QWidget *>(m_password))->setFocus();
}

bool LoginDialog::hidesPassword() const
{
    return !m_provider.provider().isEmpty() && !m_provider.hasPasswords() &&
           !m_provider.wantsPassword() && !m_advanced->isChecked();
}

void LoginDialog::showRows()
{
    const bool isSignIn = m_step == Step::SignIn;
    const bool isServer = m_step == Step::Server;
    const bool hasForm = isSignIn || isServer;
    const bool hasMore = m_advanced->isChecked() && hasForm;
    const bool isForProvider = isSignIn && hidesPassword();
    const bool hasPassword = isSignIn && !isForProvider;
    if (isForProvider)
        m_password->forget();
    for (QWidget *field : std::initializer_list<QWidget *>{m_servers, m_remember})
        setFieldVisible(*field, isSignIn);
    for (QWidget *field : std::initializer_list<QWidget *>{m_email, m_password})
        setFieldVisible(*field, hasPassword);
    setFieldVisible(*m_code, m_step == Step::Code);
    setFieldVisible(*m_securityKey, m_step == Step::Code && m_securityKey->hasPage());
    setFieldVisible(*m_notKept, isSignIn && !m_remember->isEnabled());
    setFieldVisible(*m_connection.address, isServer || hasMore);
    setFieldVisible(*m_connection.plainHttp, (isServer || hasMore) && m_connection.isInTheClear());
    for (QWidget *field : std::initializer_list<QWidget *>{
             m_connection.name, m_connection.environment, m_connection.caFile, m_connection.pin})
        setFieldVisible(*field, hasMore);
    setFieldVisible(*m_remove, hasMore && isSignIn);
    m_withProvider->setText(tr("Sign in &with %1").arg(oneLine(m_provider.provider())));
    setFieldVisible(*m_withProvider, hasPassword && !m_provider.provider().isEmpty());
    if (isForProvider)
        m_intro->setText(tr("This will open your browser. To use an emergency account instead, "
                            "enter its password under “Advanced”."));
    m_intro->setVisible(isServer || m_step == Step::Code || m_step == Step::Browser ||
                        isForProvider);
    m_advanced->setVisible(hasForm);
    m_advanced->setIcon(
        icon(m_advanced->isChecked() ? u"chevron_down"_s : u"chevron"_s, Tone::Info));
    m_question->setVisible(m_step == Step::Certificate);
    fit();
}

void LoginDialog::fillServers(const QString &selected)
{
    m_servers->clear();
    for (const ConnectionProfile &profile : m_store.profiles()) {
        const QString server = profile.server.toDisplayString();
        m_servers->addItem(profile.name.isEmpty() ? server
                                                  : u"%1 — %2"_s.arg(oneLine(profile.name), server),
                           profile.id);
    }
    m_servers->addItem(tr("Add a server…"));
    m_servers->setCurrentIndex(std::max(0, m_servers->findData(selected)));
    serverChosen();
}

ConnectionProfile LoginDialog::chosenProfile() const
{
    return m_store.find(m_servers->currentData().toString()).value_or(ConnectionProfile());
}

void LoginDialog::serverChosen()
{
    clearProblem();
    // Cancel any login in progress, because it was for the previously selected server.
    call().cancel();
    m_provider.cancel();
    const ConnectionProfile profile = chosenProfile();
    m_connection.fill(profile);
    m_email->setText(profile.email);
    m_remember->setChecked(profile.isLoginRemembered && m_remember->isEnabled());
    m_provider.ask(profile);
    go(profile.id.isEmpty() ? Step::Server : Step::SignIn);
}

void LoginDialog::removeServer()
{
    const ConnectionProfile profile = chosenProfile();
    auto *question = new ConfirmDialog(
        {.title = tr("Remove “%1” from this computer?").arg(oneLine(profile.title())),
         .what = tr("This removes the server's address and certificate, your session, saved "
                    "searches, list layouts, and any request you have not submitted yet. Nothing "
                    "will change on the server."),
         .action = tr("&Remove server")},
        [this, profile](QObject *, const client::ResponseCallback<void> &done) {
            m_credentials.erase(keychainKeyOf(profile), this, [](const KeychainResponse &) {});
            m_store.remove(profile.id);
            done({});
        },
        this);
    question->setAttribute(Qt::WA_DeleteOnClose);
    connect(question, &QDialog::accepted, this, [this] {
        m_advanced->setChecked(false);
        fillServers({});
    });
    question->open();
}

void LoginDialog::askKeychain()
{
    m_credentials.read(u"probe"_s, this, [this](const KeychainResponse &response) {
        if (response.state == KeychainState::Available)
            return;
        m_remember->setChecked(false);
        m_remember->setEnabled(false);
        m_remember->setToolTip(
            tr("The system keychain is not available: %1").arg(response.problem.toHtmlEscaped()));
        showRows();
    });
}

void LoginDialog::send()
{
    switch (m_step) {
    case Step::Server:
        return readServer();
    case Step::Certificate:
        m_candidate.pinnedCertificate = QString::fromLatin1(client::fingerprintOf(m_refused));
        return searchServer(true);
    case Step::SignIn:
        return hidesPassword() ? signInWithProvider() : signIn();
    case Step::Code:
        return signInWithCode();
    case Step::Browser:
        return openBrowserAgain();
    }
}

void LoginDialog::showFieldFault(const FieldFault &fault)
{
    const bool isInView = m_step == Step::Server &&
                          (fault.pointer == "/server"_L1 || fault.pointer == "/plain_http"_L1);
    if (!isInView)
        m_advanced->setChecked(true);
    showFault(fault.pointer, fault.text);
}

void LoginDialog::readServer()
{
    const auto read = m_connection.read({});
    if (!read)
        return showFieldFault(read.error());
    m_candidate = *read;
    searchServer(m_connection.hasScheme());
}

void LoginDialog::searchServer(bool hasScheme)
{
    QObject *context = call().start();
    findServer(m_candidate, hasScheme, context,
               call().ending<QUrl>([this](const client::ApiResult<QUrl> &response) {
                   if (response)
                       return serverFound(*response);
                   if (!response.error().refusedCertificate.isEmpty())
                       return askAboutCertificate(response.error().refusedCertificate);
                   if (m_step == Step::Certificate)
                       go(Step::Server);
                   const client::ApiError &error = response.error();
                   showFault(u"/server"_s, error.kind == client::ApiError::Kind::Unreachable
                                               ? problemText(error)
                                               : error.error.message);
               }));
}

void LoginDialog::serverFound(const QUrl &server)
{
    m_candidate.server = server;
    for (const ConnectionProfile &known : m_store.profiles()) {
        if (m_candidate.id.isEmpty() && known.server == server)
            m_candidate.id = known.id;
    }
    m_advanced->setChecked(false);
    fillServers(m_store.save(m_candidate).id);
}

void LoginDialog::askAboutCertificate(const QByteArray &certificate)
{
    m_refused = QSslCertificate(certificate, QSsl::Der);
    m_question->ask(m_candidate, m_refused);
    go(Step::Certificate);
}

void LoginDialog::signIn()
{
    const ConnectionProfile before = chosenProfile();
    const auto read = m_connection.read(before);
    if (!read)
        return showFieldFault(read.error());
    const QString email = m_email->text().trimmed();
    // No email is needed when linking an account, because the browser has already identified the
    // user.
    if (email.isEmpty() && !m_provider.wantsPassword())
        return showFault(u"/email"_s, tr("Enter your email address."));
    if (m_password->text().isEmpty())
        return showFault(u"/password"_s, tr("Enter your password."));
    m_candidate = *read;
    m_candidate.email = email;
    m_candidate.isLoginRemembered = m_remember->isChecked();
    // A token is valid only for the server that issued it.
    if (m_candidate.server != before.server)
        m_credentials.erase(keychainKeyOf(before), this, [](const KeychainResponse &) {});
    // Start the call slot only to show progress. The login request is sent elsewhere.
    Q_UNUSED(call().start())
    if (m_provider.wantsPassword())
        return m_provider.link(m_password->take(),
                               [this](client::ApiResult<client::LoginSession> response) {
                                   handleProviderResponse(response);
                               });
    m_session.signIn(m_candidate, email, m_password->take());
}

void LoginDialog::askForCode(const client::ApiError &error)
{
    // Take the profile and password from the session, because another dialog may have started this
    // login.
    m_candidate = m_session.profile();
    m_typed = m_session.takePassword();
    m_securityKey->learn(error);
    if (m_step == Step::Code)
        showRefusal(error);
    else
        go(Step::Code);
}

void LoginDialog::signInWithCode()
{
    if (m_code->text().trimmed().isEmpty())
        return showFault(u"/code"_s, tr("Enter a code."));
    // Start the call slot only to show progress. Session sends the login request itself.
    Q_UNUSED(call().start())
    m_session.signIn(m_candidate, m_candidate.email, m_typed.clone(), m_code->take());
}

void LoginDialog::signInWithProvider()
{
    clearProblem();
    const auto read = m_connection.read(chosenProfile());
    if (!read)
        return showFieldFault(read.error());
    m_candidate = *read;
    m_candidate.isLoginRemembered = m_remember->isChecked();
    go(Step::Browser);
    m_provider.start(m_candidate, [this](client::ApiResult<client::LoginSession> response) {
        handleProviderResponse(response);
    });
}

void LoginDialog::openBrowserAgain()
{
    if (!m_provider.openBrowser())
        showProblem(tr("Could not open a browser on this computer."));
}

void LoginDialog::handleProviderResponse(const client::ApiResult<client::LoginSession> &response)
{
    if (!response) {
        refused(response.error());
        // No password was entered, so show the server's message instead of blaming the password.
        if (response.error().error.code == core::ErrorCode::InvalidCredentials &&
            !m_provider.wantsPassword())
            showProblem(response.error().error.message);
        return;
    }
    m_candidate.email = response->email;
    m_session.resume(m_candidate, response->token.clone());
}

void LoginDialog::refused(const client::ApiError &error)
{
    call().cancel();
    if (client::needsCode(error))
        return askForCode(error);
    if (!error.refusedCertificate.isEmpty())
        return askAboutCertificate(error.refusedCertificate);
    if (m_step == Step::Code && error.error.code != core::ErrorCode::InvalidCredentials) {
        m_code->setFocus();
        return showProblem(proofProblemText(error));
    }
    if (m_step == Step::Code)
        go(Step::SignIn);
    const bool wasInBrowser = m_step == Step::Browser;
    if (wasInBrowser)
        go(Step::SignIn);
    // The server doesn't reveal which accounts may use a password, so mention both possible causes.
    const bool mayNeedProvider = error.error.code == core::ErrorCode::InvalidCredentials &&
                                 !m_provider.provider().isEmpty() && !m_provider.wantsPassword();
    showProblem(mayNeedProvider ? tr("Either your email or password is incorrect, or your account "
                                     "requires signing in with %1.")
                                      .arg(oneLine(m_provider.provider()))
                                : problemText(error));
    if (wasInBrowser && !m_provider.wantsPassword())
        (hidesPassword() ? &sendButton() : m_withProvider)->setFocus();
    else
        m_password->setFocus();
}

void LoginDialog::follow(Session::State state)
{
    using State = Session::State;
    if (state != State::SignedIn && state != State::PasswordDue && state != State::SecondFactorDue)
        return;
    call().cancel();
    m_store.save(m_session.profile());
    m_store.setLastUsedId(m_session.profile().id);
    accept();
}

void LoginDialog::reject()
{
    call().cancel();
    m_provider.cancel();
    m_session.cancelSignIn();
    m_typed.clear();
    m_code->forget();
    if (m_step == Step::Browser || m_step == Step::Code)
        return go(Step::SignIn);
    // Go back without clearing the typed address.
    if (m_step == Step::Certificate && m_candidate.id.isEmpty())
        return go(Step::Server);
    if (m_step != Step::SignIn && !m_store.profiles().empty())
        return fillServers(m_step == Step::Certificate ? m_candidate.id : m_store.lastUsedId());
    if (isWindow())
        FormDialog::reject();
}

void LoginDialog::keyPressEvent(QKeyEvent *event)
{
    // Swallow keystrokes that were intended for the dialog that this one replaced.
    if (m_typing.isActive() && focusWidget() == this && !event->text().isEmpty() &&
        event->key() != Qt::Key_Escape)
        return m_typing.start(typingPause);
    FormDialog::keyPressEvent(event);
}

void LoginDialog::showEvent(QShowEvent *event)
{
    FormDialog::showEvent(event);
    // Update the buttons, because we only know now whether the form is a window that can be
    // cancelled.
    if (!event->spontaneous())
        go(m_step);
}

QString keychainKeyOf(const ConnectionProfile &profile)
{
    return u"token/"_s + profile.id;
}

} // namespace sb::console

#include "moc_login_dialog.cpp"
