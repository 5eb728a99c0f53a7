// Stored logins with a real gnome-keyring in a private desktop session. A locked keychain must not
// prevent a login.
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/own_session.h"
#include "tests/console/support/scripted_broker.h"

#include <QCheckBox>
#include <QDBusInterface>
#include <QDBusReply>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ConsoleFixture;

namespace {

/// Runs inside the session. Returns 0 on success, otherwise the number of the failed step.
int useKeychain()
{
    console::CredentialStore store;
    QObject here;
    std::optional<console::KeychainResponse> came;
    const auto take = [&](console::KeychainResponse response) {
        came.emplace(std::move(response));
    };
    const auto wait = [&] { return ConsoleFixture::waitFor([&] { return came.has_value(); }); };
    const QString key = u"profile \u05d0"_s;
    const auto secret = core::SecretBytes::copyOf(std::string_view("tok\0en", 6));
    store.write(key, secret, &here, take);
    if (!wait() || came->state != console::KeychainState::Available)
        return 1;
    came.reset();
    store.read(key, &here, take);
    if (!wait() || !came->secret || came->secret->view() != secret.view())
        return 2;
    came.reset();
    store.erase(key, &here, take);
    if (!wait() || came->state != console::KeychainState::Available)
        return 3;
    came.reset();
    store.read(key, &here, take);
    if (!wait() || came->secret || came->state != console::KeychainState::Available)
        return 4;
    return 0;
}

/// Locks the keychain. The session has no user who could unlock it.
bool lockKeychain()
{
    QDBusInterface service(u"org.freedesktop.secrets"_s, u"/org/freedesktop/secrets"_s,
                           u"org.freedesktop.Secret.Service"_s);
    const QDBusReply<QDBusObjectPath> collection = service.call(u"ReadAlias"_s, u"default"_s);
    if (!collection.isValid())
        return false;
    const QList<QDBusObjectPath> all{collection.value()};
    return service.call(u"Lock"_s, QVariant::fromValue(all)).type() == QDBusMessage::ReplyMessage;
}

/// Tests a login that should be remembered while the keychain is locked. Returns 0 on success,
/// otherwise the number of the failed step.
int signInWithoutKeychain()
{
    test::ScriptedBroker broker;
    const QTemporaryDir settings;
    console::ConsoleApplication console({.settingsPath = settings.filePath(u"console.ini"_s)});
    const QString id = console.store().save({.name = u"p"_s, .server = broker.server.url()}).id;
    console.store().setLastUsedId(id);
    console.window().show();
    console.window().askForLogin();
    auto *login = console.window().findChild<console::LoginDialog *>();
    test::typeInto(login, u"email"_s, u"a@b"_s);
    test::typeInto(login, u"password"_s, u"p"_s);
    auto *remember = login->findChild<QCheckBox *>();
    // Waits until the keychain has reported whether it is available.
    QTest::qWait(500);
    if (!ConsoleFixture::waitFor([&] { return remember->isEnabled(); }))
        return 1;
    remember->setChecked(true);
    if (!lockKeychain())
        return 2;
    test::clickOn(login, u"send"_s);
    const auto showsNotice = [&] {
        console::Page *page = console.window().currentPage();
        return page && page->notice().contains(u"keychain"_s);
    };
    if (!ConsoleFixture::waitFor(showsNotice))
        return 3;
    if (!console.session().isSignedIn())
        return 4;
    const auto kept = console.store().find(id);
    return kept && !kept->isLoginRemembered ? 0 : 5;
}

/// The desktop may start before the network. Returns 0 on success, otherwise the number of the
/// failed step.
int resumeOnceTheServerResponds()
{
    test::ScriptedBroker broker;
    const QTemporaryDir settings;
    console::ConsoleApplication console({.settingsPath = settings.filePath(u"console.ini"_s)});
    const console::ConnectionProfile profile = console.store().save(
        {.name = u"p"_s, .server = broker.server.url(), .isLoginRemembered = true});
    console.store().setLastUsedId(profile.id);
    console::CredentialStore store;
    bool isKept = false;
    store.write(console::keychainKeyOf(profile), core::SecretBytes::copyOf(std::string_view("t")),
                &console.window(), [&](const console::KeychainResponse &) { isKept = true; });
    if (!ConsoleFixture::waitFor([&] { return isKept; }))
        return 1;
    broker.server.goAway();
    console.window().show();
    console.window().begin();
    QTest::qWait(1500);
    if (console.window().loginDialog())
        return 2;
    broker.server.comeBack();
    return ConsoleFixture::waitFor([&] { return console.session().isSignedIn(); }) ? 0 : 3;
}

} // namespace

class TestKeychain : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void keychainScenariosPassInIsolatedSession_data()
    {
        QTest::addColumn<QString>("task");
        QTest::newRow("keeps and forgets") << u"--use-keychain"_s;
        QTest::newRow("locked") << u"--sign-in-without"_s;
        QTest::newRow("before the network") << u"--resume-later"_s;
    }

    void keychainScenariosPassInIsolatedSession()
    {
        QFETCH(QString, task);
        QCOMPARE(test::runInOwnSession({task}, true, test::deadlineMs), 0);
    }
};

int main(int argc, char *argv[])
{
    QApplication application(argc, argv);
    const QString task = application.arguments().value(1);
    if (task == u"--use-keychain"_s)
        return useKeychain();
    if (task == u"--sign-in-without"_s)
        return signInWithoutKeychain();
    if (task == u"--resume-later"_s)
        return resumeOnceTheServerResponds();
    TestKeychain test;
    return QTest::qExec(&test, argc, argv);
}

#include "tst_keychain.moc"
