// The tests of the pages rely on their visitor to press what they name, also while a page changes.
#include "tests/web/visitor.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

/// The arguments are an event of the mouse and what happens at the first of them.
const QString changingPage = uR"(
    window.pressed = [];
    const button = (label) => Object.assign(document.createElement('button'),
        {textContent: label, style: 'display: block; width: 100px', onclick: () => pressed.push(label)});
    const first = button('Wanted');
    document.body.append(first);
    const changes = {move: () => first.before(button('Other')), replace: () => first.replaceWith(button('Wanted'))};
    addEventListener(arguments[0], changes[arguments[1]], {once: true});)"_s;

} // namespace

class TestWebVisitor : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void pressHitsTargetOnceEvenIfItMovesOrIsReplaced()
    {
        test::Visitor person;
        for (const QString &event : {u"pointermove"_s, u"pointerdown"_s}) {
            for (const QString &change : {u"move"_s, u"replace"_s}) {
                person.startAfresh();
                person.browser.evaluate(changingPage, {event, change});
                person.press(u"Wanted"_s);
                QCOMPARE(person.browser.evaluate(u"return pressed.join()"_s).toString(),
                         u"Wanted"_s);
            }
        }
    }
};

QTEST_GUILESS_MAIN(TestWebVisitor)
#include "tst_web_visitor.moc"
