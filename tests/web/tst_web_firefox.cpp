// The main path of the pages in a second browser: request, approve, reveal.
#include "tests/web/firefox.h"
#include "tests/web/web_fixture.h"

#include <QDeadlineTimer>
#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestWebFirefox : public QObject
{
    Q_OBJECT

    QJsonValue evaluate(const QString &expression, const QString &wanted)
    {
        const QString script = uR"(
            const front = [...document.querySelectorAll('dialog[open]')].pop() ?? document.body;
            const wanted = arguments[0];
            const named = (selector) => [...front.querySelectorAll(selector)].findLast((each) =>
                each.checkVisibility() && !each.closest('.busy') && (each.ariaLabel ?? each.innerText) === wanted);
            return )"_s + expression;
        return m_firefox.attempt(u"WebDriver:ExecuteScript"_s,
                                 {{u"script"_s, script}, {u"args"_s, QJsonArray{wanted}}});
    }

    /// Returns the ID of the element, if the expression gives one.
    QString waitFor(const QString &expression, const QString &wanted = {})
    {
        if (QTest::currentTestFailed())
            return {};
        for (const QDeadlineTimer end(test::deadlineMs); !end.hasExpired(); QTest::qWait(50)) {
            const QJsonValue value = evaluate(expression, wanted);
            if (value.isObject() || value.toBool())
                return value.isObject() ? value.toObject().constBegin()->toString() : QString();
        }
        const QString page = evaluate(u"front.innerText"_s, {}).toString();
        QTest::qFail(qUtf8Printable(u"%1 (%2) fails on:\n%3"_s.arg(expression, wanted, page)),
                     __FILE__, __LINE__);
        return {};
    }

    void see(const QString &text) { waitFor(u"front.innerText.includes(wanted)"_s, text); }

    /// Sends a command for what the expression gives. A live update may replace that element first.
    void actOn(const QString &expression, const QString &wanted, const QString &command,
               QJsonObject parameters = {})
    {
        for (int tries = 0; tries < 4; ++tries) {
            parameters.insert(u"id"_s, waitFor(expression, wanted));
            if (QTest::currentTestFailed() || !m_firefox.attempt(command, parameters).isUndefined())
                return;
        }
        QFAIL(qUtf8Printable(u"%1 fails for %2 (%3)"_s.arg(command, expression, wanted)));
    }

    void press(const QString &label)
    {
        actOn(u"!front.matches('.question:not(.settled)') && "
              u"!front.querySelector('[aria-busy=true]') && named('button, a, summary, label')"_s,
              label, u"WebDriver:ElementClick"_s);
    }

    void send(const QString &expression, const QString &wanted, const QString &keys)
    {
        actOn(expression, wanted, u"WebDriver:ElementSendKeys"_s, {{u"text"_s, keys}});
    }

    void type(const QString &label, const QString &text)
    {
        send(u"named('label')?.control"_s, label, text);
    }

    void open(const QString &path)
    {
        const QString url = QString(m_fixture.directUrl).replace(u"localhost"_s, u"127.0.0.1"_s);
        m_firefox.attempt(u"WebDriver:Navigate"_s, {{u"url"_s, QString(url + path)}});
    }

    void signIn(const QString &name, const QString &path)
    {
        open(path);
        press(u"Sign in with a password"_s);
        type(u"Email address"_s, name + u"@example.org"_s);
        type(u"Password"_s, QString::fromUtf8(test::BrokerFixture::password));
        press(u"Sign in"_s);
    }

    void signOut()
    {
        press(u"Account"_s);
        press(u"Sign out"_s);
        see(u"You are signed out."_s);
    }

    test::WebFixture m_fixture;
    test::Firefox m_firefox;

private Q_SLOTS:

    void valueIsRequestedApprovedAndRevealed()
    {
        const QString value = u"grün & <b>"_s;
        m_firefox.attempt(u"WebDriver:SetWindowRect"_s, {{u"width"_s, 1366}, {u"height"_s, 768}});
        signIn(u"developer"_s, u"/new?ref=shop/prod/db"_s);
        see(u"In Files · eu-1"_s);
        press(u"Paste .env…"_s);
        type(u"Lines"_s, u"PASSWORD='%1'"_s.arg(value));
        press(u"Add keys"_s);
        waitFor(
            u"getComputedStyle(front.querySelector('.key-rows textarea')).webkitTextSecurity === 'disc'"_s);
        type(u"Reason"_s, u"OPS-822"_s);
        press(u"Create request"_s);
        see(u"1 approval is needed."_s);
        signOut();

        signIn(u"approver"_s, u"/"_s);
        see(u"Sven Okafor wants to change 1 key in shop/prod/db"_s);
        waitFor(
            u"front.querySelector('.row').getBoundingClientRect().right <= front.querySelector('h1').getBoundingClientRect().left"_s);
        send(u"front.querySelector('.row')"_s, {}, u"a"_s);
        send(u"front.matches('.settled') && document.activeElement"_s, {}, u"\uE007"_s);
        see(u"An agent wrote 1 value."_s);
        QCOMPARE(m_fixture.secret(u"shop/prod/db"_s)[u"PASSWORD"].toString(), value);
        signOut();

        const QString read =
            m_fixture.submit(u"developer"_s, u"shop/prod/db"_s, QJsonArray{u"PASSWORD"_s});
        signIn(u"developer"_s, u"/requests/"_s + read);
        see(u"1 approval is needed."_s);
        m_fixture.broker->approve(read);
        press(u"Reveal PASSWORD"_s);
        see(value);
        press(u"Copy PASSWORD"_s);
        waitFor(u"navigator.clipboard.readText().then((text) => text === wanted)"_s, value);
    }
};

QTEST_GUILESS_MAIN(TestWebFirefox)
#include "tst_web_firefox.moc"
