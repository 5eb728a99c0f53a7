// Login state and connection state of the console. Signs in and out, locks, and detects expired
// sessions and unreachable servers. Signals when data should be refreshed.
#pragma once

#include "console/session/broker_apis.h"
#include "console/session/connection_profile.h"
#include "console/session/event_effects.h"
#include "console/session/live_updates.h"
#include "console/session/proof_queue.h"
#include "shared/api/signed_in_user.h"
#include "shared/client/call_slot.h"

#include <functional>
#include <optional>
#include <utility>

#include <QObject>
#include <QPointer>
#include <QTimer>

namespace sb::console {

class Session : public QObject
{
    Q_OBJECT

public:
    enum class State {
        SignedOut,
        SigningIn,
        SignedIn,
        /// Signed in, but the server rejects all other calls until the password is changed.
        PasswordDue,
        /// Signed in, but the server rejects all other calls until the user has set up a second
        /// factor.
        SecondFactorDue,
        /// The server has ended the session. Displayed data stays visible, but no action is
        /// possible.
        Expired,
        /// Locked after inactivity or by the user. The token and secret values are wiped, and the
        /// pages are hidden.
        Locked,
    };

    explicit Session(QObject *parent = nullptr);
    ~Session() override;

    [[nodiscard]] State state() const { return m_state; }

    [[nodiscard]] bool isSignedIn() const { return m_state == State::SignedIn; }

    /// Signs in at the profile's server. The result arrives as `signInFailed` or `stateChanged`.
    /// Nothing is sent if the CA file is unreadable or if the profile does not allow plain http.
    /// `code` is empty until the server asks for it (client::needsCode).
    void signIn(const ConnectionProfile &profile, const QString &email, core::SecretBytes password,
                core::SecretBytes code = {});
    /// Resumes a session with a stored token. The result and the conditions are the same as for
    /// `signIn`.
    void resume(const ConnectionProfile &profile, core::SecretBytes token);
    void cancelSignIn();

    /// Returns and forgets the password that led to PasswordDue, SecondFactorDue or the prompt for
    /// a code. Empty if none was typed.
    [[nodiscard]] core::SecretBytes takePassword() { return std::exchange(m_password, {}); }

    /// Switches to SecondFactorDue. `password` is the one that the user has just typed, if any.
    void demandSecondFactor(core::SecretBytes password = {});

    /// Call this before making a call that ends this session, such as a password change. Other
    /// calls may be refused before its response arrives. Until `context` is destroyed, those
    /// refusals don't switch the state to Expired.
    void expectEnd(QObject *context) { m_endingCall = context; }

    /// Switches to Expired. Call this if the response to the call announced with `expectEnd` says
    /// that the session had already ended.
    void noticeEnd();

    /// The calls that are waiting for the user to reauthenticate.
    [[nodiscard]] ProofQueue &proofs() { return m_proofs; }

    /// Signs out, and also ends the session on the server.
    void signOut();
    /// Locks the console. This also ends the session on the server, but the pages are kept in case
    /// the same user signs back in.
    void lock();

    [[nodiscard]] const ConnectionProfile &profile() const { return m_profile; }

    [[nodiscard]] const api::SignedInUser &user() const { return m_user; }

    [[nodiscard]] bool may(const QString &permission) const { return m_user.may(permission); }

    /// Copy of the token, for the keychain.
    [[nodiscard]] core::SecretBytes token() const { return m_token.clone(); }

    /// These API clients are available after the first signIn() or resume(). The references are
    /// valid until either function is called again.
    [[nodiscard]] const client::BrokerClient &broker() const { return m_apis->broker; }

    [[nodiscard]] const client::RequestApi &requests() const { return m_apis->requests; }

    [[nodiscard]] const client::AgentRegistryApi &agents() const { return m_apis->agents; }

    [[nodiscard]] const client::AuditEventApi &audit() const { return m_apis->audit; }

    [[nodiscard]] const BrokerApis &apis() const { return *m_apis; }

    /// When the current connection failure began, or std::nullopt while the server is reachable.
    [[nodiscard]] std::optional<core::Timestamp> offlineSince() const { return m_offlineSince; }

    /// The HTTP status of the failure, which may come from a proxy, or 0 if there was no response.
    [[nodiscard]] int offlineStatus() const { return m_offlineStatus; }

    /// Time until the next attempt to reach the server.
    [[nodiscard]] std::chrono::milliseconds untilRetry() const;
    void retryNow();

    /// True while the server sends events. Otherwise it is polled.
    [[nodiscard]] bool isLive() const { return m_live.isLive(); }

    /// Makes `refreshDue` fire every minute while `context` exists and `isNeeded` returns true.
    /// Otherwise, with live events, it only fires unprompted every five minutes.
    void pollWhile(QObject *context, const std::function<bool()> &isNeeded);

Q_SIGNALS:
    void stateChanged(sb::console::Session::State state);
    void signInFailed(const sb::client::ApiError &error);
    /// Emitted when the user or the server has changed. Any data still on display belongs to the
    /// previous user and is stale.
    void userChanged();
    /// The same user has gained or lost permissions.
    void permissionsChanged();
    /// During a session, the server has presented an untrusted certificate (DER). Nothing is sent
    /// to it. Emitted once per certificate, and again after retryNow.
    void certificateRefused(const QByteArray &certificate);
    /// Current time of the server, to the second.
    void serverTimeReceived(sb::core::Timestamp time);
    /// offlineSince or untilRetry has changed.
    void reachabilityChanged();
    /// Displayed data should be refreshed in the background.
    void refreshDue(const sb::console::ReceivedEvents &events = sb::console::ReceivedEvents());
    /// An event that the user may see. Emitted only while isLive.
    void happened(const sb::client::ChangeNotice &notice);

private:
    /// Sets up the connection to the profile's server. Returns false and emits signInFailed if no
    /// data may be sent to it.
    [[nodiscard]] bool connectTo(const ConnectionProfile &profile);
    void adopt(core::SecretBytes token);
    void fetchUser();
    void enter(const api::SignedInUser &user);
    void demandPassword();
    void failSignIn(const client::ApiError &error);
    void dropToken();
    void beginSignIn();
    void setState(State state);
    void observe(const client::CallReport &report);
    void handleChange(const client::ChangeNotice &notice);
    void checkPermissions();
    void goOffline(const client::ApiError &error);
    void comeBack();
    void endOffline();
    void scheduleRetry();
    void probe();
    /// Checks whether the server is reachable with the smallest possible call, which only needs the
    /// server and its database.
    void pingServer();

    State m_state = State::SignedOut;
    /// State to restore when a login fails.
    State m_stateBefore = State::SignedOut;
    ConnectionProfile m_profile;
    std::unique_ptr<BrokerApis> m_apis;
    QObject *m_signIn = nullptr;
    core::SecretBytes m_token;
    core::SecretBytes m_password;
    api::SignedInUser m_user;
    /// Server of m_user.
    QUrl m_userServer;
    crypto::SystemRandom m_random;
    client::Backoff m_backoff;
    std::optional<core::Timestamp> m_offlineSince;
    int m_offlineStatus = 0;
    QByteArray m_reportedCertificate;
    QTimer m_retry;
    /// Started by the first successful response after an outage. We wait before reporting the
    /// server as back, because the next call may fail again.
    QTimer m_settle;
    QTimer m_permissionCheck;
    client::CallSlot m_pingCall{this};
    QPointer<QObject> m_endingCall;
    LiveUpdates m_live{m_random, this};
    ProofQueue m_proofs;
};

} // namespace sb::console
