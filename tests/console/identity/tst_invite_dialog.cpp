// Inviting people: pasted lists of addresses, their names, and a link for each.
#include "console/identity/address_list.h"
#include "shared/api/object_json.h"
#include "tests/console/support/settle.h"
#include "tests/console/support/shown_once.h"

#include <QClipboard>
#include <QPlainTextEdit>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::clickOn;
using test::ConsoleFixture;

namespace {

void withInvitationLinks(config::ServerConfig &config)
{
    config.pagesUrl = u"https://broker.example.org"_s;
}

console::OnceDialog *invitePasted(ConsoleFixture &fixture, const QString &people)
{
    clickOn(fixture.page<console::Page>(u"users"_s), u"invitePeople"_s);
    auto *dialog = fixture.dialog<console::OnceDialog>(u"inviteDialog"_s);
    ConsoleFixture::child<QPlainTextEdit>(dialog, u"email"_s)->setPlainText(people);
    test::settle(fixture.session());
    clickOn(dialog, u"send"_s);
    test::settle(fixture.session());
    return dialog;
}

} // namespace

class TestInviteDialog : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void parsesCommonAddressListFormats_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("read");
        QTest::newRow("bare") << "a@x b@x,c@x;\r\n d@x,"
                              << "=a@x|=b@x|=c@x|=d@x";
        QTest::newRow("names") << "Ben Okafor <b@x>, c@x, Dörte<d@x>"
                               << "Ben Okafor=b@x|=c@x|Dörte=d@x";
        QTest::newRow("commas") << "Okafor, Ben <b@x>; Novak, D. <d@x>"
                                << "Okafor, Ben=b@x|Novak, D.=d@x";
        QTest::newRow("quotes") << "\"O; \\\"B\\\" <e@x>\" <b@x>\n“Do” <d@x>"
                                << "O; \"B\" <e@x>=b@x|Do=d@x";
        QTest::newRow("apostrophe") << "'Pat O'Neil' <o'n@x>"
                                    << "Pat O'Neil=o'n@x";
        QTest::newRow("no name") << "'b@x' <b@x>; c@x <c@x>; <mailto:d@x>"
                                 << "=b@x|=c@x|=d@x";
        QTest::newRow("spreadsheet") << "Ben O\tb@x\nDo\td@x"
                                     << "Ben O=b@x|Do=d@x";
        QTest::newRow("twice") << "b@x, Ben\u00a0<B@x>"
                               << "Ben=b@x";
        QTest::newRow("typing error") << "b.x, d@x"
                                      << "refused";
        QTest::newRow("only a name") << "Ben\nDora <d@x>"
                                     << "refused";
        QTest::newRow("open bracket") << "Ben <b@x"
                                      << "refused";
        QTest::newRow("nothing") << " ,\n"
                                 << "refused";
    }

    void parsesCommonAddressListFormats()
    {
        QFETCH(const QString, text);
        const auto people = console::readAddressList(text);
        QStringList found;
        for (const api::Invitee &person : people.value_or(std::vector<api::Invitee>())) {
            found.append(person.displayName + u'=' + person.email);
            QCOMPARE(
                console::readAddressList(console::addressLine(person)).value().at(0).displayName,
                person.displayName);
        }
        QTEST(people ? found.join(u'|') : u"refused"_s, "read");
    }

    void emptyDisplayNameIsOmittedFromBody()
    {
        QCOMPARE(api::creationBody(api::Invitee{.email = u"b@x"_s}), R"({"email":"b@x"})"_ba);
    }

    void eachInviteeGetsDisplayNameAndOwnLink()
    {
        ConsoleFixture fixture(withInvitationLinks);
        fixture.signIn(u"admin"_s);
        auto *dialog = invitePasted(
            fixture,
            u"Ben Okafor <ben@example.org>; \"Mendes, Carla\" <carla@example.org>\ndora@example.org"_s);
        QCOMPARE(dialog->windowTitle(), u"3 people invited"_s);
        const QString effect = ConsoleFixture::child<console::Banner>(dialog, u"effect"_s)->text();
        QVERIFY2(effect.startsWith(u"Each person can "_s) && effect.contains(u"everywhere"_s),
                 qPrintable(effect));
        const QByteArray named = "users WHERE (email, display_name) IN (('ben@example.org', 'Ben "
                                 "Okafor'), ('carla@example.org', 'Mendes, Carla'))";
        QCOMPARE(fixture.broker.count(named), 2);
        const auto rows = dialog->findChildren<console::SecretReveal *>();
        const QStringList names{u"ben"_s, u"carla"_s, u"dora"_s};
        for (qsizetype at = 0; at < names.size(); ++at) {
            clickOn(dialog, u"done"_s);
            QVERIFY2(dialog->problem().contains(names[at]), qPrintable(dialog->problem()));
            clickOn(rows.at(at), u"copy"_s);
            const QByteArray token = QGuiApplication::clipboard()->text().section(u'#', 1).toUtf8();
            const test::Reply opened = fixture.broker.post(u"/api/v1/invitations/open"_s, {},
                                                           "{\"token\":\"" + token + "\"}");
            QCOMPARE(opened.object().value(u"email").toString(), names[at] + u"@example.org"_s);
            QVERIFY(!rows.at(at)->lines().isShown());
        }
        rows.front()->actions().at(0)->trigger();
        QVERIFY(rows.front()->lines().isShown());
        clickOn(dialog, u"done"_s);
        QVERIFY(!dialog->isVisible());

        // A renewal keeps the name.
        QVERIFY(!test::shownOnce(invitePasted(fixture, u"Other <ben@example.org>"_s)).isEmpty());
        QCOMPARE(fixture.broker.count(named), 2);
    }

    void rejectedInviteeDoesNotBlockOtherInvitations()
    {
        ConsoleFixture fixture(withInvitationLinks);
        fixture.signIn(u"admin"_s);
        auto *dialog = invitePasted(
            fixture,
            u"ben@example.org, developer@example.org eva@example.org, Ma%1x <max@example.org>"_s
                .arg(QChar(0x202e)));
        const auto rows = dialog->findChildren<console::SecretReveal *>();
        QCOMPARE(rows.size(), 2);
        QCOMPARE(ConsoleFixture::child<QLabel>(dialog, u"status"_s)->text().right(23),
                 u"2 links not copied yet."_s);
        const QString refused =
            ConsoleFixture::child<console::Banner>(dialog, u"refused"_s)->text();
        QVERIFY2(refused.contains(u"developer@"_s) && refused.contains(u"max@"_s),
                 qPrintable(refused));
        fixture.session().lock();
        for (console::SecretReveal *row : rows)
            QVERIFY(row->lines().value().isEmpty());
    }

    void invalidAddressRejectsWholeList()
    {
        ConsoleFixture fixture(withInvitationLinks);
        fixture.signIn(u"admin"_s);
        auto *dialog = invitePasted(fixture, u"ben@example.org, dora.example.org"_s);
        QVERIFY(ConsoleFixture::child<QLabel>(dialog, u"fault-email"_s)
                    ->text()
                    .startsWith(u"“dora.example.org” is not a valid email address."_s));
        QCOMPARE(fixture.broker.count("invitations"), 0);
    }
};

QTEST_MAIN(TestInviteDialog)
#include "tst_invite_dialog.moc"
