#include "console/session/session.h"

#include "console/session/transport.h"
#include "shared/client/proxy_lookup.h"
#include "shared/core/clock.h"

#include <QSet>

namespace sb::console {

using namespace Qt::StringLiterals;
using client::ApiError;
using client::ApiResult;

namespace {

constexpr client::BackoffLimits retryLimits{.first = std::chrono::seconds(2),
                                            .max = std::chrono::seconds(30)};
/// The server counts as reachable again after this long without an error.
constexpr std::chrono::milliseconds settleTime(1000);
/// Polling interval for permissions, because not every user receives an event when a role changes.
constexpr std::chrono::minutes permissionTime(1);

/// True if the error means that the session has ended. Other 401 errors only concern one call: a
/// wrong password or code, or a sign-in that is too old.
bool hasEndedSession(const ApiError &error)
{
    using core::ErrorCode;
    const ErrorCode code = error.error.code;
    return error.status == 401 && code != ErrorCode::InvalidCredentials &&
           code != ErrorCode::SecondFactorRequired && code != ErrorCode::FreshLoginRequired;
}

bool areSame(const QStringList &left, const QStringList &right)
{
    return QSet<QString>(left.begin(), left.end()) == QSet<QString>(right.begin(), right.end());
}

} // namespace

Session::Session(QObject *parent) : QObject(parent), m_backoff(m_random, retryLimits)
{
    connect(&m_live, &LiveUpdates::refreshDue, this, [this](const ReceivedEvents &events) {
        if (isSignedIn() && !m_offlineSince)
            Q_EMIT refreshDue(events);
    });
    connect(&m_live, &LiveUpdates::liveChanged, this, [this](bool isLive) {
        if (isLive && m_offlineSince)
            retryNow();
    });
    connect(&m_live, &LiveUpdates::happened, this, &Session::handleChange);
    connect(&m_live, &LiveUpdates::refused, this, [this](const ApiError &error) {
        if (error.status == 401)
            observe({.error = &error});
    });
    m_retry.setSingleShot(true);
    connect(&m_retry, &QTimer::timeout, this, &Session::probe);
    m_settle.setSingleShot(true);
    m_settle.setInterval(settleTime);
    connect(&m_settle, &QTimer::timeout, this, &Session::endOffline);
    m_permissionCheck.setInterval(permissionTime);
    connect(&m_permissionCheck, &QTimer::timeout, this, &Session::checkPermissions);
}

Session::~Session() = default;

void Session::signIn(const ConnectionProfile &profile, const QString &email,
                     core::SecretBytes password, core::SecretBytes code)
{
    cancelSignIn();
    if (!connectTo(profile))
        return;
    m_profile.email = email;
    beginSignIn();
    m_password = std::move(password);
    // The proxy lookup may use the network and must not block the window.
    const auto typed = std::make_shared<const core::SecretBytes>(std::move(code));
    client::lookUpProxies(profile.server, m_signIn, [this, email, typed] {
        m_apis->broker.login(email, m_password, *typed, m_signIn,
                             [this](ApiResult<client::LoginSession> response) {
                                 if (!response)
                                     return failSignIn(response.error());
                                 adopt(std::move(response->token));
                                 fetchUser();
                             });
    });
}

void Session::resume(const ConnectionProfile &profile, core::SecretBytes token)
{
    cancelSignIn();
    if (!connectTo(profile))
        return;
    beginSignIn();
    adopt(std::move(token));
    client::lookUpProxies(profile.server, m_signIn, [this] { fetchUser(); });
}

void Session::cancelSignIn()
{
    if (!m_signIn)
        return;
    // Deleted immediately, so that the callback of a pending reply never runs.
    delete std::exchange(m_signIn, nullptr);
    dropToken();
    setState(m_stateBefore);
}

void Session::beginSignIn()
{
    const bool isLimited = m_state == State::PasswordDue || m_state == State::SecondFactorDue;
    m_stateBefore = isSignedIn() ? State::Expired : isLimited ? State::SignedOut : m_state;
    m_password.clear();
    setState(State::SigningIn);
    m_signIn = new QObject(this);
}

bool Session::connectTo(const ConnectionProfile &profile)
{
    const auto settings = transportFor(profile);
    if (!settings) {
        Q_EMIT signInFailed({.kind = ApiError::Kind::Refused, .error = settings.error()});
        return false;
    }
    m_proofs.end(false);
    endOffline();
    m_live.stop();
    m_profile = profile;
    m_reportedCertificate.clear();
    m_pingCall.cancel();
    if (m_apis)
        m_apis->http.giveUpAll();
    m_apis = std::make_unique<BrokerApis>(*settings, profile.server);
    m_apis->broker.setObserver([this](const client::CallReport &report) { observe(report); });
    m_apis->broker.setProofRequest([this](const ApiError &why, std::function<void(bool)> done) {
        m_proofs.add(why, std::move(done));
    });
    return true;
}

void Session::adopt(core::SecretBytes token)
{
    m_token = std::move(token);
    m_apis->broker.setToken(m_token.clone());
}

void Session::fetchUser()
{
    m_apis->users.me(m_signIn, [this](ApiResult<api::SignedInUser> response) {
        if (!response)
            return failSignIn(response.error());
        enter(*response);
    });
}

void Session::enter(const api::SignedInUser &user)
{
    std::exchange(m_signIn, nullptr)->deleteLater();
    // Pages stay empty until the password has been changed, so userChanged is only emitted after
    // that.
    if (user.mustChangePassword)
        return demandPassword();
    if (user.mustSetUpSecondFactor)
        return demandSecondFactor(std::move(m_password));
    m_password.clear();
    const bool isSomebodyElse = user.id != m_user.id || m_profile.server != m_userServer;
    const bool mayTheSame = areSame(user.permissions, m_user.permissions);
    m_user = user;
    m_userServer = m_profile.server;
    if (isSomebodyElse)
        Q_EMIT userChanged();
    setState(State::SignedIn);
    if (!isSomebodyElse && !mayTheSame)
        Q_EMIT permissionsChanged();
    m_live.start(m_apis->http, m_profile.server, m_token.clone());
    m_permissionCheck.start();
    Q_EMIT refreshDue();
}

void Session::pollWhile(QObject *context, const std::function<bool()> &isNeeded)
{
    connect(&m_live, &LiveUpdates::aboutToPoll, context, [this, isNeeded] {
        if (isNeeded())
            m_live.refreshAtNextPoll();
    });
}

void Session::handleChange(const client::ChangeNotice &notice)
{
    if (notice.type.startsWith("role."_L1) || notice.type.startsWith("user_role."_L1))
        checkPermissions();
    Q_EMIT happened(notice);
}

void Session::checkPermissions()
{
    if (!isSignedIn() || m_offlineSince)
        return;
    m_apis->users.me(this, [this](const ApiResult<api::SignedInUser> &response) {
        if (!response || !isSignedIn() || response->id != m_user.id)
            return;
        const bool mayTheSame = areSame(response->permissions, m_user.permissions);
        m_user = *response;
        if (!mayTheSame)
            Q_EMIT permissionsChanged();
    });
}

void Session::demandPassword()
{
    m_live.stop();
    setState(State::PasswordDue);
}

void Session::demandSecondFactor(core::SecretBytes password)
{
    m_live.stop();
    m_password = std::move(password);
    setState(State::SecondFactorDue);
}

void Session::failSignIn(const ApiError &error)
{
    std::exchange(m_signIn, nullptr)->deleteLater();
    core::SecretBytes password = std::move(m_password);
    dropToken();
    // The password was correct, so keep it to send again with the code.
    if (client::needsCode(error))
        m_password = std::move(password);
    setState(m_stateBefore);
    Q_EMIT signInFailed(error);
}

void Session::dropToken()
{
    m_proofs.end(false);
    m_live.stop();
    m_permissionCheck.stop();
    endOffline();
    m_token.clear();
    m_password.clear();
    if (m_apis)
        m_apis->broker.setToken({});
}

void Session::signOut()
{
    // The reply is ignored, because the token is dropped in any case.
    if (!m_token.isEmpty())
        m_apis->broker.logout(this, [](const ApiResult<void> &) {});
    dropToken();
    m_user = {};
    setState(State::SignedOut);
    Q_EMIT userChanged();
}

void Session::lock()
{
    if (m_state == State::SignedOut || m_state == State::SigningIn || m_state == State::Locked)
        return;
    if (!m_token.isEmpty())
        m_apis->broker.logout(this, [](const ApiResult<void> &) {});
    dropToken();
    setState(State::Locked);
}

void Session::setState(State state)
{
    if (m_state == state)
        return;
    m_state = state;
    Q_EMIT stateChanged(state);
}

void Session::observe(const client::CallReport &report)
{
    if (report.serverTime)
        Q_EMIT serverTimeReceived(*report.serverTime);
    const ApiError *error = report.error;
    if (error && error->kind == ApiError::Kind::Cancelled)
        return;
    // A view may have missed a change because of this error.
    if (error && error->isTransient())
        m_live.refreshAtNextPoll();
    if (error && error->isServerAway()) {
        if (!isSignedIn())
            return;
        // A response with an error code comes from the server itself, and may only mean that a
        // backend such as ArgoCD or the key management service is unreachable. In that case, ping
        // the server before going offline.
        if (error->codeName.isEmpty())
            goOffline(*error);
        else if (!m_pingCall.isRunning())
            pingServer();
        return;
    }
    if (m_offlineSince)
        comeBack();
    if (error && hasEndedSession(*error) && !m_endingCall)
        noticeEnd();
    if (error && error->error.code == core::ErrorCode::PasswordChangeRequired && isSignedIn())
        demandPassword();
    if (error && error->error.code == core::ErrorCode::SecondFactorSetupRequired && isSignedIn())
        demandSecondFactor();
}

void Session::noticeEnd()
{
    if (!isSignedIn())
        return;
    dropToken();
    setState(State::Expired);
}

void Session::goOffline(const ApiError &error)
{
    m_settle.stop();
    m_offlineStatus = error.isForeign() ? error.foreignStatus : error.status;
    if (!m_offlineSince)
        m_offlineSince = core::SystemClock().now();
    if (!m_retry.isActive())
        scheduleRetry();
    const QByteArray &certificate = error.refusedCertificate;
    if (certificate.isEmpty() || certificate == m_reportedCertificate)
        return;
    m_reportedCertificate = certificate;
    Q_EMIT certificateRefused(certificate);
}

void Session::comeBack()
{
    if (m_settle.isActive())
        return;
    m_retry.stop();
    m_settle.start();
    if (isSignedIn())
        QMetaObject::invokeMethod(
            this, [this] { Q_EMIT refreshDue(); }, Qt::QueuedConnection);
}

void Session::endOffline()
{
    m_settle.stop();
    m_retry.stop();
    m_backoff.reset();
    if (!m_offlineSince)
        return;
    m_offlineSince.reset();
    Q_EMIT reachabilityChanged();
}

void Session::scheduleRetry()
{
    m_retry.start(m_backoff.next() + std::chrono::milliseconds(500));
    Q_EMIT reachabilityChanged();
}

std::chrono::milliseconds Session::untilRetry() const
{
    return m_retry.isActive() ? m_retry.remainingTimeAsDuration() : std::chrono::milliseconds(0);
}

void Session::retryNow()
{
    m_retry.stop();
    m_reportedCertificate.clear();
    probe();
}

void Session::probe()
{
    if (!isSignedIn() || !m_offlineSince)
        return;
    pingServer();
}

void Session::pingServer()
{
    // Success is handled in observe(), which receives the reports of all calls.
    QObject *context = m_pingCall.start();
    auto callback =
        m_pingCall.ending<api::SignedInUser>([this](const ApiResult<api::SignedInUser> &response) {
            if (!response && response.error().isServerAway() && isSignedIn())
                goOffline(response.error());
        });
    // Look up the proxy again, because the machine may have moved to a different network.
    client::lookUpProxies(m_profile.server, context,
                          [this, context, callback] { m_apis->users.me(context, callback); });
}

} // namespace sb::console

#include "moc_session.cpp"
