// The main pages speak the words of people. IDs, codes and priorities stay behind “Details”.
#include "shared/model/permission.h"
#include "tests/console/support/painted_texts.h"
#include "tests/console/support/scenes.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

/// Returns what people should not have to read in the text.
QStringList jargonIn(const QString &text)
{
    // Keys of secrets have capitals, so lower-case words with an underscore are names of fields.
    static const QRegularExpression jargon(
        uR"([0-9a-f]{8}-[0-9a-f]{4}|\b[a-z]+(_[a-z]+)+\b|\b[Pp]riorit\w+|\b(200|1009)\b)"_s);
    QStringList found;
    for (const QRegularExpressionMatch &match : jargon.globalMatch(text))
        found.append(match.captured());
    for (const QString &permission : model::allPermissions()) {
        if (text.contains(permission))
            found.append(permission);
    }
    return found;
}

} // namespace

class TestScenes : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void checkerDetectsJargon()
    {
        QCOMPARE(jargonIn(u"7d444840-9dc0 secret_ref_prefix Priority 200 audit.read"_s).size(), 5);
        QCOMPARE(jargonIn(u"Dora changed API_KEY of shop/prod/database."_s), QStringList());
    }

    void noSceneShowsJargon()
    {
        test::ConsoleFixture fixture;
        test::SampleCompany company(fixture.broker);
        QStringList faults;
        for (const test::Scene &scene : test::allScenes()) {
            // So high that nothing is scrolled out of sight.
            fixture.window().resize(1366, 1400);
            test::showScene(scene, fixture, company);
            QStringList texts;
            for (const test::PaintedText &each :
                 test::textsPaintedBy(*fixture.window().currentPage()))
                texts.append(each.text);
            QVERIFY2(texts.size() > 10, qPrintable(scene.name));
            for (const QString &word : jargonIn(texts.join(u' ')))
                faults.append(u"%1: %2"_s.arg(scene.name, word));
        }
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
    }
};

QTEST_MAIN(TestScenes)
#include "tst_scenes.moc"
