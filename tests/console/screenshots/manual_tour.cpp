// The pictures of the manual. The scene of each main page is in tests/console/support/scenes.cpp.
#include "tests/console/screenshots/manual_tour.h"

#include "console/requests/inbox/inbox_page.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/scenes.h"
#include "tests/console/support/settle.h"

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

/// Adds a set and a bad value to the inbox.
void addSetAndBadValue(SampleCompany &company)
{
    for (const QString &name : {u"orders"_s, u"shipping"_s})
        company.vault.write(u"shop/prod/"_s + name, {u"PASSWORD"_s, u"USER"_s});
    company.vault.discover();
    const QByteArray change = R"({"key_values":{"PASSWORD":"tulip-4711"},
        "justification":"New message broker, OPS-823"})";
    company.vault.submitSet({{u"shop/prod/orders"_s, change}, {u"shop/prod/shipping"_s, change}},
                            u"emil"_s);
    company.vault.submit(u"shop/staging/database"_s, R"({"key_values":{"PASSWORD":"changeme"},
        "justification":"Rebuild staging, OPS-824"})",
                         u"dora"_s);
    company.vault.work();
}

void photographVotes(ConsoleFixture &fixture, Photographer &photographer)
{
    fixture.signIn(u"carla"_s);
    auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
    chooseRow(inbox, u"billing/staging/database"_s);
    photographer.shoot(u"console-alike"_s);
    clickOn(inbox, u"approve"_s);
    auto *several = fixture.dialog<QDialog>(u"decisionDialog"_s);
    photographer.shoot(*several, u"console-approve-alike"_s);
    fixture.session().signOut();
}

void photographOwnRequests(ConsoleFixture &fixture, Photographer &photographer,
                           SampleCompany &company)
{
    fixture.signIn(u"dora"_s);
    fixture.window().showPage(u"secrets"_s, company.vault.argumentOf(u"shop/prod/search"_s));
    settle(fixture.session());
    clickOn(fixture.window().currentPage(), u"change"_s);
    auto *form = fixture.dialog<console::SubmitRequestDialog>();
    ConsoleFixture::child<QPlainTextEdit>(form, u"justification"_s)
        ->setPlainText(u"Move to the new search cluster, OPS-840"_s);
    form->keys().setKeys({u"HOST"_s, u"PASSWORD"_s, u"USER"_s});
    settle(fixture.session());
    typeInto(form, u"value"_s, u"10.20.4.17"_s);
    form->findChildren<QComboBox *>(u"kind"_s).at(1)->setCurrentText(u"Random"_s);
    form->findChildren<QComboBox *>(u"kind"_s).at(2)->setCurrentText(u"Remove"_s);
    settle(fixture.session());
    company.vault.work();
    ConsoleFixture::waitFor([&] {
        return effectIn(form).startsWith(u"Replaces"_s) && effectIn(form).contains(u"needs"_s);
    });
    photographer.shoot(*form, u"console-submit"_s);
    form->close();
    auto *page = fixture.allRequests();
    page->open(company.readyRead);
    settle(fixture.session());
    clickOn(page, u"reveal"_s);
    auto *reveal = fixture.dialog<console::RevealDialog>();
    for (const QString &key : {u"API_KEY"_s, u"WEBHOOK_SECRET"_s}) {
        settle(fixture.session());
        clickOn(reveal, u"reveal-"_s + key);
    }
    photographer.shoot(*reveal, u"console-reveal"_s);
}

} // namespace

void photographManual(ConsoleFixture &fixture, Photographer &photographer)
{
    // The server of this process has a port of its own, which says nothing to a reader.
    photographer.prepareWith([&fixture] {
        settle(fixture.session());
        fixture.window().findChild<console::Sidebar *>()->setProfile(
            {.server = QUrl(u"https://broker.example.org"_s)}, fixture.session().user().name());
        settle();
    });
    SampleCompany company(fixture.broker);
    addSetAndBadValue(company);
    // The row's two tags leave room for only a short reason.
    fixture.broker.sql("UPDATE access_requests SET justification = 'Refunds fail' "
                       "WHERE justification LIKE 'Refunds fail,%'");
    for (const Scene &scene : allScenes()) {
        showScene(scene, fixture, company);
        photographer.shoot(scene.name);
    }
    fixture.session().signOut();
    photographVotes(fixture, photographer);
    photographOwnRequests(fixture, photographer, company);
}

} // namespace sb::test
