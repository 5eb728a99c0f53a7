#include "console/login/reauthentication_dialog.h"

#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

QString whyFreshLogin(int maxAgeSeconds)
{
    return maxAgeSeconds > 0 ? tr("To do this, you must have signed in within the last %1.")
                                   .arg(spanText(std::chrono::seconds(maxAgeSeconds)))
                             : tr("This action requires a recent sign-in.");
}

} // namespace

ReauthenticationDialog::ReauthenticationDialog(Session &session, QWidget *parent)
    : FormDialog(tr("Sign in again to continue"), tr("Sign &in"), Enter::Sends, parent),
      m_session(session), m_password(new PasswordField(this)), m_code(new CodeField(this)),
      m_securityKey(new SecurityKeyOffer(this)), m_provider(session, this)
{
    setObjectName(u"freshLoginDialog"_s);
    const bool hasPassword = session.user().hasPasswordLogin;
    const QString how =
        hasPassword ? tr("Enter the password for %1. Your action will resume automatically.")
                          .arg(oneLine(session.user().email))
                    : tr("Use your browser to sign in with your company account. Your action will "
                         "resume automatically.");
    QLabel *why = makeLabel(TextRole::Body,
                            whyFreshLogin(session.proofs().maxAgeSeconds()) + u' ' + how, this);
    why->setObjectName(u"why"_s);
    why->setWordWrap(true);
    column().insertWidget(1, why);
    makePasswordRows();
    askForCode(false);
    if (!hasPassword) {
        setFieldVisible(*m_password, false);
        sendButton().setText(tr("&Open browser"));
    }
    buttons()
        .button(QDialogButtonBox::Cancel)
        ->setToolTip(tr("Cancel the action and stay signed in (Esc)"));
    if (!hasPassword)
        sendButton().setFocus();
    // Close the dialog if the console is locked or the session ends.
    connect(&session.proofs(), &ProofQueue::ended, this, [this] { done(Rejected); });
}

ReauthenticationDialog::~ReauthenticationDialog()
{
    if (m_isDone)
        return;
    // The parent window was destroyed while this dialog was open, so report the reauthentication as
    // failed.
    m_session.proofs().disconnect(this);
    m_session.proofs().end(false);
}

void ReauthenticationDialog::makePasswordRows()
{
    m_password->setObjectName(u"password"_s);
    m_password->setToolTip(tr("The password you use to sign in"));
    m_code->setToolTip(tr("Each code works only once"));
    addField(u"/password"_s, tr("&Password"), m_password);
    addField(u"/code"_s, tr("C&ode"), m_code,
             tr("Use a code from your authenticator app, or a recovery code."));
    form().addRow(QString(), m_securityKey);
    connect(m_securityKey, &SecurityKeyOffer::opened, m_code, qOverload<>(&QWidget::setFocus));
}

void ReauthenticationDialog::send()
{
    if (m_session.user().hasPasswordLogin)
        proveWithPassword();
    else
        proveWithBrowser();
}

void ReauthenticationDialog::proveWithPassword()
{
    if (m_asksForCode && m_code->text().trimmed().isEmpty())
        return showFault(u"/code"_s, tr("Enter a code."));
    if (!m_asksForCode)
        m_typed = m_password->take();
    if (m_typed.isEmpty())
        return showFault(u"/password"_s, tr("Enter your password."));
    QObject *context = call().start();
    m_session.broker().prove(m_typed, m_code->take(), context,
                             call().ending<void>([this](const client::ApiResult<void> &response) {
                                 handleResponse(response);
                             }));
}

void ReauthenticationDialog::proveWithBrowser()
{
    m_provider.start(m_session.proofs().maxAgeSeconds(),
                     [this](const client::ApiResult<void> &response) { handleResponse(response); });
    sendButton().setText(tr("&Open browser again"));
}

void ReauthenticationDialog::handleResponse(const client::ApiResult<void> &response)
{
    if (response)
        return done(Accepted);
    const client::ApiError &error = response.error();
    m_securityKey->learn(error);
    if (error.error.code == core::ErrorCode::SecondFactorRequired)
        return askForCode(true);
    const bool isWrongPassword =
        error.error.code == core::ErrorCode::InvalidCredentials && !client::needsCode(error);
    if (isWrongPassword && m_asksForCode)
        askForCode(false);
    if (error.error.details.empty() || !m_session.user().hasPasswordLogin)
        showProblem(proofProblemText(error));
    else
        showRefusal(error);
}

void ReauthenticationDialog::askForCode(bool asksForCode)
{
    m_asksForCode = asksForCode;
    setFieldVisible(*m_password, !asksForCode);
    setFieldVisible(*m_code, asksForCode);
    setFieldVisible(*m_securityKey, asksForCode && m_securityKey->hasPage());
    (asksForCode ? static_cast<PasswordField *>(m_code) : m_password)->setFocus();
    fit();
}

void ReauthenticationDialog::done(int result)
{
    m_isDone = true;
    m_session.proofs().disconnect(this);
    call().cancel();
    m_typed.clear();
    FormDialog::done(result);
    m_session.proofs().end(result == Accepted);
}

} // namespace sb::console

#include "moc_reauthentication_dialog.cpp"
