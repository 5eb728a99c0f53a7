// A console, a server and a real agent whose Vault has the locked place `prod/` and the open one
// `dev/`. Dora sits at the console. Her colleague Carl signs with a key that the fixture has.
#pragma once

#include "console/requests/inbox/inbox_page.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "shared/lock/new_order.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/support/fakes/kv2_server.h"
#include "tests/support/programs/agent_process.h"

namespace sb::test {

/// A step that is not possible ends the test.
class LockedFixture : public ProxiedFixture
{
public:
    /// Needs a keychain. Makes Dora's key and adds the lock file in the dialog “Locks”.
    LockedFixture();

    /// Writes a lock file, and returns its path. `prefix` is that of the locked place.
    QString writeLockFile(const QString &name, const QString &prefix);
    [[nodiscard]] QDialog *openLocks();
    static void addLockFile(QDialog *locks, const QString &path);
    /// Closes all dialogs, and puts back what a test has done to lock files and proxy.
    void reset();

    [[nodiscard]] console::InboxPage &requests();
    /// Shows the details of a request, and waits until they have arrived.
    console::RequestDetail &open(const QString &id);
    /// Presses a button of the details.
    void press(const QString &id, const QString &button);
    /// Returns the form for a secret of the Vault, without keys.
    console::SubmitRequestDialog *openForm(const QString &ref);
    static void enterValue(QWidget *form, const QByteArray &value);
    /// Presses the dialog's button as soon as that is possible.
    static void pressSend(QWidget *dialog);
    /// The same, and waits until the dialog has closed. Returns the ID of the newest request.
    QString send(QDialog *dialog);
    QString requestChange(const QString &ref, const QByteArray &value = "new");
    /// Returns an executed read of the keys PASSWORD and USER.
    QString readOf(const QString &ref);

    /// Without `undoneId`, it changes PASSWORD.
    QString submitAsCarl(const QString &ref, const QString &undoneId = {});
    /// Approves as Carl, and waits for the agent.
    void execute(const QString &id);
    void waitUntilExecuted(const QString &id);

    [[nodiscard]] api::AccessRequest request(const QString &id);
    /// Returns the request as lists have it.
    [[nodiscard]] api::AccessRequest listed(const QString &id);
    [[nodiscard]] QString statusOf(const QString &id) const;
    [[nodiscard]] QString valueInVault(const QString &ref) const;
    /// Plays a dishonest server. `changes` is SQL for the row of the request.
    void falsify(const QString &id, const QByteArray &changes);
    /// Returns the number of the console's calls that start so, since the last reset.
    [[nodiscard]] std::size_t calls(const QByteArray &start) const;
    /// True if a call of the console or a row of the database has it, also in base64 or hex.
    [[nodiscard]] bool hasReachedServer(const QByteArray &value) const;

    Kv2Server vault;
    QString doraKey;

private:
    void startAgent();

    QTemporaryDir m_folder;
    core::SecretBytes m_carlKey;
    QString m_agentKey;
    QString m_lockPath;
    std::unique_ptr<AgentProcess> m_agent;
    std::size_t m_earlierCalls = 0;
};

} // namespace sb::test
