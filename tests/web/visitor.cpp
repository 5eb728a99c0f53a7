#include "tests/web/visitor.h"

#include "tests/support/broker/broker_fixture.h"
#include "tests/support/deadline.h"

#include <QDeadlineTimer>
#include <QFile>
#include <QJsonDocument>
#include <QScopeGuard>
#include <QTest>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

// A page that lets more clicks miss would annoy a person too.
constexpr int maxClickTries = 4;

const QString prelude = uR"(
    const front = [...document.querySelectorAll('dialog[open]')].pop() ?? document.body;
    const isPaused = front.matches('.question:not(.settled)');
    const all = (selector) => [...front.querySelectorAll(selector)].filter((each) => each.checkVisibility());
    const reach = (element) => {
        element?.scrollIntoView({block: 'nearest'});
        return element;
    };)"_s;

/// Polls inside the page, because every call through the driver is expensive. The arguments are a
/// function body and a list with its argument.
const QString pollForASecond = uR"((async () => {
    const check = async (wanted) => {%1};
    for (const end = performance.now() + 1000; performance.now() < end;) {
        const value = await check(...%2).catch(() => false);
        if (value) return value;
        await new Promise((resolve) => setTimeout(resolve, 40));
    }
    return check(...%2);
})())"_s;

const QString fitsTheScreen = uR"(
    [document.documentElement, ...document.querySelectorAll('#scroller, #page, #inbox, dialog, .fields')]
        .every((each) => each.scrollWidth <= each.clientWidth + 1))"_s;

const QString findingsOfAxe = uR"(
    return axe.run({preload: false}).then(({violations}) => violations.flatMap(
        (rule) => rule.nodes.map((node) => `${rule.id}: ${node.html} ${node.failureSummary}`)).join('\n'));)"_s;

/// Returns the centre of the visible part of `element`. Until a click has reached the element, no
/// other click has an effect.
const QString aimAtElement = uR"(
    const box = element.getClientRects()[0];
    window.aim?.abort();
    window.aim = new AbortController();
    addEventListener('click', (event) => {
        if (element.contains(event.target) && !element.closest('.question:not(.settled)')) return aim.abort();
        event.preventDefault();
        event.stopImmediatePropagation();
    }, {capture: true, signal: aim.signal});
    const centre = (from, to, limit) => Math.floor((Math.max(from, 0) + Math.min(to, limit)) / 2);
    return {x: centre(box.left, box.right, innerWidth), y: centre(box.top, box.bottom, innerHeight)};)"_s;

/// If the click has led to another document, that has no `aim`.
const QString hasMissed = uR"({
    const hasMissed = window.aim?.signal.aborted === false;
    window.aim?.abort();
    hasMissed})"_s;

void failAt(const QString &message, Visitor::Where where)
{
    QTest::qFail(qUtf8Printable(message), where.file_name(), static_cast<int>(where.line()));
}

/// Returns null if the expression threw, returned nothing or was interrupted by a navigation.
QJsonValue resultOf(const Reply &reply)
{
    const QJsonValue response = reply.object().value("value"_L1);
    const QJsonValue value = response[u"result"][u"value"];
    return value.isUndefined() || response[u"exceptionDetails"].isObject() ? QJsonValue() : value;
}

QJsonObject actionsOf(const QString &device, const QJsonArray &steps)
{
    return {{u"actions"_s, QJsonArray{QJsonObject{
                               {u"type"_s, device}, {u"id"_s, device}, {u"actions"_s, steps}}}}};
}

} // namespace

Visitor::Visitor(Chromium::Edition edition)
    // Pictures should show what users see.
    : browser(qEnvironmentVariableIsSet("SB_TEST_PICTURES") ? Chromium::Edition::Full : edition)
{
    devTools(
        u"Browser.grantPermissions"_s,
        {{u"permissions"_s, QJsonArray{u"clipboardReadWrite"_s, u"clipboardSanitizedWrite"_s}}});
}

void Visitor::devTools(const QString &command, const QJsonObject &parameters)
{
    browser.command(u"/goog/cdp/execute"_s, {{u"cmd"_s, command}, {u"params"_s, parameters}});
}

void Visitor::startAfresh()
{
    const QJsonArray tabs = browser.command(u"/window/handles"_s, {}, "GET").toArray();
    for (qsizetype at = tabs.size() - 1; at >= 0; --at) {
        switchTo(tabs[at].toString());
        if (at > 0)
            browser.command(u"/window"_s, {}, "DELETE");
    }
    browser.open(u"about:blank"_s);
    devTools(u"Network.clearBrowserCookies"_s);
    setScreen(360, 800);
}

void Visitor::open(const QString &address)
{
    if (!QTest::currentTestFailed())
        browser.open(address);
}

void Visitor::signIn(const QString &address, const QString &name)
{
    startAfresh();
    setScreen(1366, 768);
    open(address);
    press(u"Sign in with a password"_s);
    type(u"Email address"_s, name + u"@example.org"_s);
    type(u"Password"_s, QString::fromUtf8(BrokerFixture::password));
    pressKey(u"\uE007"_s);
    see(u"Account"_s);
    inputs = 0;
}

Reply Visitor::attempt(const QString &expression)
{
    const QJsonObject parameters{
        {u"expression"_s, expression}, {u"awaitPromise"_s, true}, {u"returnByValue"_s, true}};
    return browser.attempt(u"/goog/cdp/execute"_s,
                           {{u"cmd"_s, u"Runtime.evaluate"_s}, {u"params"_s, parameters}});
}

QJsonValue Visitor::waitFor(const QString &script, const QString &argument, Where where)
{
    if (QTest::currentTestFailed())
        return {};
    const QString poll = pollForASecond.arg(
        QString(prelude + script), QString::fromUtf8(QJsonDocument(QJsonArray{argument}).toJson()));
    Reply reply;
    for (const QDeadlineTimer end(waitLimitMs()); !end.hasExpired(); QTest::qWait(30)) {
        reply = attempt(poll);
        if (const QJsonValue value = resultOf(reply); value.isObject() || value.toBool())
            return value;
    }
    const Reply shown = attempt(u"{%1 location + '\\n' + front.innerText}"_s.arg(prelude));
    failAt(u"%1 (%2) gives %3 on this page:\n%4"_s.arg(script.simplified(), argument,
                                                       QString::fromUtf8(reply.body.left(300)),
                                                       resultOf(shown).toString()),
           where);
    return {};
}

QString Visitor::waitForElement(const QString &script, const QString &argument, Where where)
{
    if (waitFor(u"return Boolean(window.foundElement = (() => {%1})())"_s.arg(script), argument,
                where)
            .isNull())
        return {};
    const QJsonObject reference = browser.evaluate(u"return foundElement"_s).toObject();
    return u"/element/"_s + reference.constBegin()->toString();
}

bool Visitor::click(const QJsonObject &point, int clicks)
{
    QJsonArray steps{QJsonObject{{u"type"_s, u"pointerMove"_s},
                                 {u"x"_s, point[u"x"]},
                                 {u"y"_s, point[u"y"]},
                                 {u"duration"_s, 0}}};
    for (int count = 0; count < clicks; ++count) {
        for (const QString &step : {u"pointerDown"_s, u"pointerUp"_s})
            steps.append(QJsonObject{{u"type"_s, step}, {u"button"_s, 0}});
    }
    // The page knows best whether the click has arrived. Both calls fail if it has closed the tab.
    (void)browser.attempt(u"/actions"_s, actionsOf(u"pointer"_s, steps));
    return !resultOf(attempt(hasMissed)).toBool();
}

void Visitor::press(const QString &label, int clicks, Where where)
{
    const QString find = uR"(
        const element = !isPaused && !front.querySelector('[aria-busy=true]') && reach(all('button, a, summary, label, [role=option]').findLast((each) => !each.closest('.busy') &&
            [each.ariaLabel, each.innerText, each.querySelector('strong, [role=option] span, nav span')?.innerText]
                .some((text) => text === wanted || text?.startsWith(`${wanted} (`))));
        if (!element) return false;)"_s;
    inputs += clicks;
    for (int tries = 0; tries < maxClickTries; ++tries) {
        const QJsonValue point = waitFor(find + aimAtElement, label, where);
        if (point.isNull() || click(point.toObject(), clicks))
            return;
        qInfo("A click has missed “%s”", qUtf8Printable(label));
    }
    failAt(u"No click reaches “%1”"_s.arg(label), where);
}

void Visitor::type(const QString &label, const QString &text, Where where)
{
    const QString focus = uR"(
        const field = wanted ? reach(all('label').findLast((each) => each.innerText === wanted)?.control)
                             : document.activeElement.matches('input') && document.activeElement;
        if (!field) return false;
        field.focus();
        field.select();
        return true;)"_s;
    if (waitFor(focus, label, where).toBool())
        devTools(u"Input.insertText"_s, {{u"text"_s, text}});
}

void Visitor::select(const QString &label, const QString &option, Where where)
{
    const QString element = waitForElement(uR"(
        const [label, text] = wanted.split('\n');
        const control = reach(all('label').findLast((each) => each.innerText === label)?.control);
        return [...control.options].find((each) => each.text === text))"_s,
                                           label + u'\n' + option, where);
    if (!element.isEmpty())
        browser.command(element + u"/click"_s);
}

void Visitor::chooseFile(const QString &label, const QString &path, Where where)
{
    const QString input = waitForElement(
        u"return all('button').findLast((each) => each.ariaLabel === wanted)?.nextSibling"_s, label,
        where);
    if (!input.isEmpty())
        browser.command(input + u"/value"_s, {{u"text"_s, path}});
}

void Visitor::saveDownloadsIn(const QString &folder)
{
    devTools(u"Browser.setDownloadBehavior"_s,
             {{u"behavior"_s, u"allow"_s}, {u"downloadPath"_s, folder}});
}

void Visitor::pressKey(const QString &keys, Where where)
{
    if (keys.contains(u'\uE007'))
        expect(u"!isPaused"_s, where);
    QJsonArray steps;
    for (const QString &step : {u"keyDown"_s, u"keyUp"_s}) {
        for (const QChar key : keys)
            steps.append(QJsonObject{{u"type"_s, step}, {u"value"_s, QString(key)}});
    }
    browser.command(u"/actions"_s, actionsOf(u"key"_s, steps));
    ++inputs;
}

void Visitor::see(const QString &text, Where where)
{
    waitFor(u"return front.innerText.includes(wanted)"_s, text, where);
}

void Visitor::miss(const QString &text, Where where)
{
    waitFor(u"return !document.body.textContent.includes(wanted)"_s, text, where);
}

void Visitor::expect(const QString &expression, Where where)
{
    waitFor(u"return Boolean(%1)"_s.arg(expression), {}, where);
}

void Visitor::setScreen(int width, int height, bool isDark)
{
    m_screen = {width, height};
    devTools(u"Emulation.setDeviceMetricsOverride"_s, {{u"width"_s, width},
                                                       {u"height"_s, height},
                                                       {u"deviceScaleFactor"_s, 1},
                                                       {u"mobile"_s, width < 600}});
    const QJsonObject scheme{{u"name"_s, u"prefers-color-scheme"_s},
                             {u"value"_s, isDark ? u"dark"_s : u"light"_s}};
    devTools(u"Emulation.setEmulatedMedia"_s, {{u"features"_s, QJsonArray{scheme}}});
}

void Visitor::checkLayout(const QString &name, Where where)
{
    const QString folder = qEnvironmentVariable("SB_TEST_PICTURES");
    QFile axe(qEnvironmentVariable("SB_TEST_AXE"));
    const bool hasAxe = !axe.fileName().isEmpty();
    if (!hasAxe && folder.isEmpty())
        return expect(fitsTheScreen, where);
    if (hasAxe && !axe.open(QIODevice::ReadOnly))
        qFatal("SB_TEST_AXE names no file");
    if (hasAxe)
        browser.evaluate(QString::fromUtf8(axe.readAll()));
    const QSize before = m_screen;
    const auto restore = qScopeGuard([&] { setScreen(before.width(), before.height()); });
    for (qsizetype at = 0; at < 2 * screens.size() && !QTest::currentTestFailed(); ++at) {
        const int width = screens[at / 2].width();
        const int height = screens[at / 2].height();
        const bool isDark = at % 2 == 0;
        setScreen(width, height, isDark);
        expect(fitsTheScreen, where);
        const QString title =
            u"%1-%2-%3"_s.arg(name).arg(width).arg(isDark ? u"dark"_s : u"light"_s);
        if (const QString findings =
                hasAxe ? browser.evaluate(findingsOfAxe).toString() : QString();
            !findings.isEmpty())
            failAt(title + u": "_s + findings, where);
        if (folder.isEmpty())
            continue;
        QFile picture(u"%1/%2.png"_s.arg(folder, title));
        if (!picture.open(QIODevice::WriteOnly))
            qFatal("SB_TEST_PICTURES names no folder");
        picture.write(QByteArray::fromBase64(
            browser.command(u"/screenshot"_s, {}, "GET").toString().toLatin1()));
    }
}

QString Visitor::openTab()
{
    const QString before = browser.command(u"/window"_s, {}, "GET").toString();
    switchTo(browser.command(u"/window/new"_s, {{u"type"_s, u"tab"_s}})[u"handle"].toString());
    return before;
}

void Visitor::switchTo(const QString &tab)
{
    browser.command(u"/window"_s, {{u"handle"_s, tab}});
}

} // namespace sb::test
