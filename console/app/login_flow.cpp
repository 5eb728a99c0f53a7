#include "console/app/login_flow.h"

#include "console/login/reauthentication_dialog.h"
#include "console/session/error_text.h"
#include "shared/client/http_client.h"

#include <utility>

#include <QApplication>
#include <QEvent>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// After boot, the network may come up later than the desktop.
constexpr std::chrono::seconds resumePause(5);

} // namespace

LoginFlow::LoginFlow(Session &session, ProfileStore &store, CredentialStore &credentials,
                     Cover &cover)
    : m_session(session), m_store(store), m_credentials(credentials), m_cover(cover)
{
    m_resumeAgain.setSingleShot(true);
    m_resumeAgain.setInterval(resumePause);
    connect(&m_resumeAgain, &QTimer::timeout, this, [this] {
        if (!m_form && m_session.state() == Session::State::SignedOut)
            resumeKept();
    });
    connect(&m_cover, &Cover::actionTriggered, this, [this] { ask(); });
    connect(&m_session, &Session::stateChanged, this, &LoginFlow::follow);
    connect(&m_session, &Session::signInFailed, this, &LoginFlow::fail);
    connect(&m_session, &Session::certificateRefused, this, &LoginFlow::askAboutCertificate);
    connect(&m_session.proofs(), &ProofQueue::proofWanted, this, &LoginFlow::askForProof);
    m_cover.window()->installEventFilter(this);
    m_cover.showText({.icon = u"app"_s, .title = tr("Secret Broker")});
}

LoginFlow::~LoginFlow() = default;

void LoginFlow::begin()
{
    resumeKept();
}

void LoginFlow::follow(Session::State state)
{
    switch (state) {
    case Session::State::SigningIn:
        return;
    case Session::State::SignedIn:
        m_isResuming = false;
        if (std::exchange(m_isSetUp, false))
            keepLogin();
        return m_cover.showPages();
    case Session::State::SignedOut:
        // While a stored session is being resumed, don't open the form here. If resuming fails,
        // fail() reports it.
        if (!m_isResuming)
            ask(std::exchange(m_why, {}));
        return;
    case Session::State::PasswordDue:
        m_isResuming = false;
        m_cover.showText({.icon = u"lock"_s, .title = tr("New password required")});
        // Queued, so that the sign-in form closes first.
        QMetaObject::invokeMethod(this, &LoginFlow::askForNewPassword, Qt::QueuedConnection);
        return;
    case Session::State::SecondFactorDue:
        m_isResuming = false;
        m_cover.showText({.icon = u"lock"_s, .title = tr("Second factor required")});
        QMetaObject::invokeMethod(this, &LoginFlow::askForSecondFactor, Qt::QueuedConnection);
        return;
    case Session::State::Locked:
        forgetEndedLogin();
        return ask(tr("The console is locked. Sign in to pick up where you left off."));
    case Session::State::Expired:
        forgetEndedLogin();
        return ask(tr("Your session has ended. Sign in to pick up where you left off."));
    }
}

void LoginFlow::fail(const client::ApiError &error)
{
    const bool wasResuming = std::exchange(m_isResuming, false);
    if (!wasResuming || m_session.state() != Session::State::SignedOut)
        return;
    if (error.isServerAway() && error.refusedCertificate.isEmpty())
        return waitForServer(error);
    ask(error.status == 401 ? tr("Your saved session has ended. Sign in again.")
                            : problemText(error));
}

void LoginFlow::waitForServer(const client::ApiError &error)
{
    m_cover.showText({.icon = u"offline"_s,
                      .title = tr("Waiting for the server"),
                      .detail = tr("%1 Retrying every few seconds.").arg(problemText(error)),
                      .action = tr("Sign in")});
    m_resumeAgain.start();
}

void LoginFlow::resumeKept()
{
    const auto profile = m_store.find(m_store.lastUsedId());
    if (!profile || !profile->isLoginRemembered)
        return ask();
    m_credentials.read(keychainKeyOf(*profile), this,
                       [this, kept = *profile](KeychainResponse response) {
                           // The user may have signed in by hand while the keychain was still
                           // locked.
                           if (m_form || m_session.state() != Session::State::SignedOut)
                               return;
                           if (!response.secret)
                               return ask();
                           m_isResuming = true;
                           m_session.resume(kept, std::move(*response.secret));
                       });
}

void LoginFlow::ask(const QString &why)
{
    const bool isOverPages = m_session.state() == Session::State::Expired;
    if (m_form && m_form->isWindow() == isOverPages)
        return;
    delete m_form;
    // Changing the password ends the session, and signing in again afterwards may fail. In that
    // case, show the password dialog's explanation instead of `why`.
    const QString signInHint = m_newPassword ? m_newPassword->signInHint() : QString();
    m_form = new LoginDialog(m_session, m_store, m_credentials,
                             signInHint.isEmpty() ? why : signInHint, m_cover.window());
    m_form->setAttribute(Qt::WA_DeleteOnClose);
    connect(m_form, &QDialog::accepted, this, &LoginFlow::keepLogin);
    if (!isOverPages)
        return m_cover.showForm(*m_form);
    m_form->setWindowModality(Qt::ApplicationModal);
    openWhenVisible([form = m_form] {
        if (form)
            form->show();
    });
}

void LoginFlow::askForNewPassword()
{
    if (!m_newPassword && m_session.state() == Session::State::PasswordDue)
        m_cover.showForm(makeNewPassword());
}

void LoginFlow::changePassword()
{
    if (!m_newPassword && m_session.isSignedIn())
        makeNewPassword().open();
}

ChangePasswordDialog &LoginFlow::makeNewPassword()
{
    m_newPassword = new ChangePasswordDialog(m_session, m_cover.window());
    m_newPassword->setAttribute(Qt::WA_DeleteOnClose);
    connect(m_newPassword, &QDialog::finished, this, &LoginFlow::newPasswordAsked);
    return *m_newPassword;
}

void LoginFlow::newPasswordAsked()
{
    const bool isChanged = m_newPassword && m_newPassword->isChanged();
    // Sign out before clearing `m_newPassword`, because the sign-in form that opens shows that
    // dialog's hint.
    if (m_session.state() == Session::State::PasswordDue)
        signOut(tr("Your account needs a new password. Sign in to choose one."));
    m_newPassword = nullptr;
    // If the password wasn't changed, the stored session is still valid.
    if (!isChanged || !m_session.isSignedIn())
        return;
    keepLogin();
    Q_EMIT noticeRaised(tr("Your password was changed."));
}

void LoginFlow::askForSecondFactor()
{
    if (m_secondFactor || m_session.state() != Session::State::SecondFactorDue)
        return;
    m_secondFactor = new SecondFactorDialog(m_session, m_cover.window());
    m_secondFactor->setAttribute(Qt::WA_DeleteOnClose);
    connect(m_secondFactor, &QDialog::finished, this, &LoginFlow::secondFactorAsked);
    m_cover.showForm(*m_secondFactor);
}

void LoginFlow::secondFactorAsked()
{
    m_isSetUp = m_secondFactor && m_secondFactor->isSetUp();
    m_secondFactor = nullptr;
    if (m_session.state() != Session::State::SecondFactorDue)
        return;
    if (!m_isSetUp)
        return signOut(tr("Your account needs a second factor. Sign in to set it up."));
    m_cover.showText({.icon = u"app"_s, .title = tr("Secret Broker")});
    m_session.resume(m_session.profile(), m_session.token());
}

void LoginFlow::askForProof()
{
    QWidget *above = QApplication::activeModalWidget();
    auto *dialog = new ReauthenticationDialog(m_session, above ? above : m_cover.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
}

void LoginFlow::signOut(const QString &why)
{
    m_why = why;
    forgetToken();
    m_session.signOut();
}

void LoginFlow::forgetToken()
{
    m_credentials.erase(keychainKeyOf(m_session.profile()), this, [](const KeychainResponse &) {});
}

void LoginFlow::forgetEndedLogin()
{
    if (m_session.profile().isLoginRemembered)
        forgetToken();
}

void LoginFlow::keepLogin()
{
    // Don't store the token while a password change is due, because the change will revoke it.
    if (!m_session.isSignedIn())
        return;
    const ConnectionProfile profile = m_session.profile();
    if (!profile.isLoginRemembered)
        return forgetToken();
    m_credentials.write(keychainKeyOf(profile), m_session.token(), this,
                        [this, profile](const KeychainResponse &response) {
                            if (response.state == KeychainState::Available)
                                return;
                            ConnectionProfile forgotten = profile;
                            forgotten.isLoginRemembered = false;
                            m_store.save(forgotten);
                            Q_EMIT noticeRaised(
                                tr("Could not save your session to the system keychain. You will "
                                   "need to enter your password next time."));
                        });
}

void LoginFlow::askAboutCertificate(const QByteArray &certificate)
{
    if (m_trust)
        return;
    openWhenVisible([this, certificate] {
        // Skip the prompt if the server has since responded with the expected certificate.
        if (!m_session.offlineSince())
            return;
        const QSslCertificate shown(certificate, QSsl::Der);
        m_trust = new TrustCertificateDialog(m_session.profile(), shown, m_cover.window());
        m_trust->setAttribute(Qt::WA_DeleteOnClose);
        connect(m_trust, &QDialog::accepted, this, [this, shown] {
            ConnectionProfile profile = m_session.profile();
            profile.pinnedCertificate = QString::fromLatin1(client::fingerprintOf(shown));
            m_store.save(profile);
            if (m_session.isSignedIn())
                m_session.resume(profile, m_session.token());
        });
        m_trust->open();
    });
}

void LoginFlow::openWhenVisible(std::function<void()> open)
{
    if (m_cover.window()->isVisible())
        open();
    else
        m_due = std::move(open);
}

bool LoginFlow::eventFilter(QObject *watched, QEvent *event)
{
    // Queued, so that the window is visible first.
    if (event->type() == QEvent::Show && watched == m_cover.window() && m_due)
        QMetaObject::invokeMethod(this, std::exchange(m_due, {}), Qt::QueuedConnection);
    return QObject::eventFilter(watched, event);
}

} // namespace sb::console

#include "moc_login_flow.cpp"
