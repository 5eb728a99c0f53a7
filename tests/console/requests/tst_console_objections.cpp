// A confirmation shows a colleague's objection, and nobody gets past it by accident.
// SB_TEST_PICTURES=FOLDER saves screenshots.
#include "console/requests/inbox/inbox_page.h"
#include "console/widgets/fact_area.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/sample_sets.h"
#include "tests/console/support/screen.h"
#include "tests/console/support/settle.h"

#include <QApplication>
#include <QDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::awaitOffer;
using test::ConsoleFixture;
using test::expectText;

class TestConsoleObjections : public QObject
{
    Q_OBJECT

    static inline const QString objection = u"Do not approve. We are in a change freeze."_s;

    /// The console gets no events through the proxy, so it doesn't notice a late comment.
    std::unique_ptr<test::ProxiedFixture> m_fixture;
    std::unique_ptr<test::SampleShop> m_shop;

    QStringList submitSeparately(int count)
    {
        QStringList ids;
        for (const QString &ref : m_shop->addSecrets(u"shop/staging/db-"_s, count))
            ids.append(m_shop->submit(ref, u"k8Qz3mVw"_s));
        m_shop->vault.work();
        return ids;
    }

    QPointer<console::FormDialog> confirmationOf(const QString &offer,
                                                 const QString &user = u"approver"_s)
    {
        m_fixture->signIn(user);
        m_fixture->stopPolling();
        auto *inbox = m_fixture->page<console::InboxPage>(u"inbox"_s);
        test::settle(m_fixture->session());
        ConsoleFixture::click(awaitOffer(inbox, offer));
        auto *dialog = m_fixture->dialog<console::FormDialog>();
        awaitOffer(dialog, u"send"_s);
        test::settle(m_fixture->session());
        if (auto *text = dialog->findChild<QPlainTextEdit *>())
            text->setPlainText(u"Checked"_s);
        return dialog;
    }

    static void confirm(const QPointer<console::FormDialog> &dialog, const QString &button = {})
    {
        ConsoleFixture::click(awaitOffer(dialog, u"send"_s, button));
        test::waitUntilClosed(dialog.data());
    }

    [[nodiscard]] int countWith(const QByteArray &status) const
    {
        return m_fixture->broker.count("access_requests WHERE status = '" + status + '\'');
    }

    static bool isInView(QWidget *dialog, const QString &name)
    {
        QWidget *part = ConsoleFixture::child<QWidget>(dialog, name);
        QRect shown = part->rect();
        for (const QWidget *each = part; !each->isWindow(); each = each->parentWidget())
            shown = shown.translated(each->pos()) & each->parentWidget()->rect();
        return part->isVisible() && shown.size() == part->size();
    }

    static void savePicture(QWidget *dialog, const QString &name)
    {
        test::settle();
        if (const QString folder = qEnvironmentVariable("SB_TEST_PICTURES"); !folder.isEmpty())
            QVERIFY(dialog->grab().save(QDir(folder).filePath(name + u".png"_s)));
    }

private Q_SLOTS:

    void init()
    {
        m_fixture = std::make_unique<test::ProxiedFixture>();
        m_shop = std::make_unique<test::SampleShop>(m_fixture->broker);
    }

    void cleanup()
    {
        m_shop.reset();
        m_fixture.reset();
    }

    void repeatedInputDoesNotConfirmANewObjection_data()
    {
        QTest::addColumn<QString>("offer");
        QTest::addColumn<bool>("isClick");
        QTest::newRow("approval, clicks") << u"approve"_s << true;
        QTest::newRow("approval, keys") << u"approve"_s << false;
        QTest::newRow("emergency, keys") << u"emergency"_s << false;
    }

    void repeatedInputDoesNotConfirmANewObjection()
    {
        QFETCH(const QString, offer);
        QFETCH(const bool, isClick);
        const QString id = submitSeparately(1).front();
        const auto dialog = confirmationOf(offer);
        m_shop->comment(id, u"carla"_s, objection);
        m_shop->comment(id, u"developer"_s, u"Wait, wrong secret!"_s);
        QPushButton *send = awaitOffer(dialog, u"send"_s);
        // Keep pressing for longer than one pause after the comments have appeared.
        for (int left = 12; left > 0 && dialog;) {
            if (isClick)
                QTest::mouseClick(send, Qt::LeftButton);
            else
                QTest::keyClick(dialog->focusWidget(), Qt::Key_Return, Qt::ControlModifier);
            left -= test::visibleTextOf(dialog).contains(objection) ? 1 : 0;
            QTest::qWait(100);
        }
        QCOMPARE(countWith("pending"), 1);
        expectText(dialog, u"New · developer (developer@example.org) commented:\nWait, wrong"_s);
        QVERIFY(dialog->problem().contains(u"has a new comment"_s));
        QVERIFY(isInView(dialog, u"colleagueComment"_s));
        QVERIFY(!qobject_cast<QPushButton *>(dialog->focusWidget()));
        awaitOffer(dialog, u"send"_s);
        savePicture(dialog, u"late-"_s + offer);
        confirm(dialog);
        QCOMPARE(countWith("approved"), 1);
    }

    void objectionFromARefreshDoesNotCountAsRead()
    {
        const QString id = submitSeparately(1).front();
        const auto dialog = confirmationOf(u"approve"_s);
        m_shop->comment(id, u"carla"_s, objection);
        Q_EMIT m_fixture->session().refreshDue();
        expectText(dialog, objection);
        ConsoleFixture::click(awaitOffer(dialog, u"send"_s));
        QTRY_VERIFY(!dialog || dialog->problem().startsWith(u"Nothing was saved."_s));
        QCOMPARE(countWith("pending"), 1);
        confirm(dialog);
        QCOMPARE(countWith("approved"), 1);
    }

    void objectionIsShownWithTheKeysOfOneRequest()
    {
        const QString id =
            m_shop->submit(m_shop->addSecrets(u"shop/prod/db-"_s, 1).front(), u"k8Qz3mVw"_s);
        m_shop->vault.work();
        m_shop->comment(id, u"carla"_s, objection);
        const auto dialog = confirmationOf(u"approve"_s);
        savePicture(dialog, u"one"_s);
        for (const QString &name : {u"colleagueComment"_s, u"cardItem"_s, u"effect"_s})
            QVERIFY2(isInView(dialog, name), qPrintable(name));
        confirm(dialog, u"&Approve"_s);
    }

    void lateObjectionLeavesOutOneOfSimilarRequests()
    {
        const QStringList ids = submitSeparately(5);
        const auto dialog = confirmationOf(u"approve"_s);
        m_shop->comment(ids[3], u"carla"_s, objection);
        ConsoleFixture::click(awaitOffer(dialog, u"send"_s, u"&Approve 5 requests"_s));
        awaitOffer(dialog, u"send"_s, u"&Approve 4 requests"_s);
        savePicture(dialog, u"similar"_s);
        QCOMPARE(countWith("pending"), 5);
        QVERIFY(isInView(dialog, u"colleagueComment"_s) && isInView(dialog, u"line-"_s + ids[3]));
        confirm(dialog);
        QCOMPARE(countWith("approved"), 4);
        QCOMPARE(m_shop->votesOn(ids[3]), 0);
    }

    void worstConcernAndMemberOfLargeSetAreInView_data()
    {
        QTest::addColumn<QString>("offer");
        QTest::addColumn<int>("comments");
        QTest::newRow("approval") << u"approve"_s << 1;
        QTest::newRow("many comments") << u"approve"_s << 12;
        QTest::newRow("emergency") << u"emergency"_s << 1;
    }

    void worstConcernAndMemberOfLargeSetAreInView()
    {
        QFETCH(const QString, offer);
        QFETCH(const int, comments);
        const QStringList ids =
            m_shop->submitSet(m_shop->addSecrets(u"shop/prod/service-"_s, 48) +
                                  QStringList{u"shop/prod/mail"_s, u"shop/prod/sms"_s},
                              {{30, u"changeme"_s}});
        for (int number = 0; number < comments; ++number)
            m_shop->comment(ids[30], u"carla"_s, objection + QString(number, u'!'));
        const auto dialog = confirmationOf(offer);
        savePicture(dialog, u"set-of-50-%1-%2"_s.arg(offer).arg(comments));
        const QWidget *worst =
            dialog->findChild<console::LimitedArea *>()->widget()->layout()->itemAt(0)->widget();
        QCOMPARE(worst->visibleRegion().boundingRect().top(), 0);
        QVERIFY(worst->visibleRegion().boundingRect().height() >= std::min(worst->height(), 100));
        for (const QString &name : {QString(u"line-"_s + ids[30]), u"text"_s, u"effect"_s})
            QVERIFY2(isInView(dialog, name), qPrintable(name));
    }

    void wholeSetIsReviewedWithItsObjection()
    {
        const QStringList ids = m_shop->submitSet(m_shop->addSecrets(u"shop/prod/db-"_s, 3));
        m_shop->comment(ids[1], u"carla"_s, objection);
        confirm(confirmationOf(u"emergency"_s, u"sam"_s));
        m_fixture->session().signOut();
        const auto dialog = confirmationOf(u"emergency"_s);
        expectText(dialog, objection);
        savePicture(dialog, u"review"_s);
        confirm(dialog, u"Close 3 re&views"_s);
        QCOMPARE(m_fixture->broker.count("emergencies WHERE review_comment = 'Checked'"), 3);
    }

    void oneConfirmationCoversASetOfReads_data()
    {
        QTest::addColumn<QString>("offer");
        QTest::addColumn<QString>("user");
        QTest::addColumn<QByteArray>("status");
        QTest::newRow("withdraw") << u"withdraw"_s << u"developer"_s << "cancelled"_ba;
        QTest::newRow("emergency") << u"emergency"_s << u"approver"_s << "approved"_ba;
    }

    void oneConfirmationCoversASetOfReads()
    {
        QFETCH(const QString, offer);
        QFETCH(const QString, user);
        QFETCH(const QByteArray, status);
        std::vector<std::pair<QString, QByteArray>> reads;
        for (const QString &ref : m_shop->addSecrets(u"shop/prod/db-"_s, 3))
            reads.emplace_back(ref, R"({"target_keys":["PASSWORD"]})");
        m_shop->vault.submitSet(reads);
        m_shop->vault.work();
        const auto dialog = confirmationOf(offer, user);
        savePicture(dialog, u"reads-"_s + offer);
        confirm(dialog);
        QCOMPARE(countWith(status), 3);
    }
};

int main(int argc, char *argv[])
{
    const test::OffscreenDisplay display({1024, 600});
    const QApplication application(argc, argv);
    TestConsoleObjections test;
    return QTest::qExec(&test, argc, argv);
}

#include "tst_console_objections.moc"
