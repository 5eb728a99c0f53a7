#include "tests/console/support/scenes.h"

#include "console/requests/inbox/inbox_page.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/settle.h"

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

void inboxScene(ConsoleFixture &fixture, SampleCompany &company)
{
    auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
    chooseRow(inbox, company.openChange);
    inbox->takeFocus();
}

void overviewScene(ConsoleFixture &fixture, SampleCompany &)
{
    fixture.window().showPage(u"overview"_s);
}

void secretsScene(ConsoleFixture &fixture, SampleCompany &)
{
    auto *secrets = fixture.page<console::TablePage>(u"secrets"_s);
    chooseRow(secrets, u"shop/prod/database"_s);
}

void rulesScene(ConsoleFixture &fixture, SampleCompany &)
{
    chooseRow(fixture.page<console::TablePage>(u"policies"_s), u"Every production"_s);
}

void peopleScene(ConsoleFixture &fixture, SampleCompany &)
{
    chooseRow(fixture.page<console::TablePage>(u"roles"_s), u"security"_s);
}

void storesScene(ConsoleFixture &fixture, SampleCompany &)
{
    fixture.window().showPage(u"stores"_s);
}

void auditScene(ConsoleFixture &fixture, SampleCompany &)
{
    auto *page = fixture.page<console::TablePage>(u"audit"_s);
    chooseRow(page, u"protected the folder"_s);
    page->takeFocus();
}

} // namespace

std::vector<Scene> allScenes()
{
    const QString ada = u"admin"_s;
    return {{u"console-inbox"_s, u"ben"_s, inboxScene}, {u"console-overview"_s, ada, overviewScene},
            {u"console-secrets"_s, ada, secretsScene},  {u"console-rules"_s, ada, rulesScene},
            {u"console-people"_s, ada, peopleScene},    {u"console-stores"_s, ada, storesScene},
            {u"console-audit"_s, ada, auditScene}};
}

void showScene(const Scene &scene, ConsoleFixture &fixture, SampleCompany &company)
{
    // The agent stays online.
    company.vault.reportMount(u"kv"_s);
    console::Session &session = fixture.session();
    if (session.isSignedIn() && session.user().id != fixture.broker.idOf(scene.user))
        session.signOut();
    if (!session.isSignedIn())
        fixture.signIn(scene.user);
    scene.arrange(fixture, company);
    settle(session);
}

} // namespace sb::test
