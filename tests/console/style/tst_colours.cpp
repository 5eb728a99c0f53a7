// Both themes have the contrast that WCAG 2.2 AA requires.
#include "console/style/colours.h"

#include <cmath>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::Colours;

namespace {

/// Relative luminance as WCAG defines it.
double luminanceOf(const QColor &colour)
{
    const auto linear = [](double part) {
        return part <= 0.04045 ? part / 12.92 : std::pow((part + 0.055) / 1.055, 2.4);
    };
    return 0.2126 * linear(colour.redF()) + 0.7152 * linear(colour.greenF()) +
           0.0722 * linear(colour.blueF());
}

double contrastOf(const QColor &one, const QColor &other)
{
    const auto [darker, lighter] = std::minmax({luminanceOf(one), luminanceOf(other)});
    return (lighter + 0.05) / (darker + 0.05);
}

using Named = std::pair<QString, QColor Colours::*>;

const std::vector<Named> texts{
    {u"text"_s, &Colours::text}, {u"muted"_s, &Colours::muted}, {u"accent"_s, &Colours::accent},
    {u"good"_s, &Colours::good}, {u"bad"_s, &Colours::bad},     {u"info"_s, &Colours::info},
};
const std::vector<Named> areas{
    {u"window"_s, &Colours::window},       {u"surface"_s, &Colours::surface},
    {u"alternate"_s, &Colours::alternate}, {u"hover"_s, &Colours::hover},
    {u"selection"_s, &Colours::selection},
};
const std::vector<Named> banners{
    {u"goodBack"_s, &Colours::goodBack},
    {u"badBack"_s, &Colours::badBack},
    {u"infoBack"_s, &Colours::infoBack},
};

} // namespace

class TestColours : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void everyTextColourMeetsMinimumContrast_data()
    {
        QTest::addColumn<bool>("isDark");
        QTest::newRow("light") << false;
        QTest::newRow("dark") << true;
    }

    void everyTextColourMeetsMinimumContrast()
    {
        QFETCH(bool, isDark);
        const Colours &colours = isDark ? console::darkColours() : console::lightColours();
        QStringList faults;
        const auto check = [&](const Named &front, const Named &back, double least) {
            const double contrast = contrastOf(colours.*front.second, colours.*back.second);
            if (contrast < least)
                faults.append(u"%1 on %2: %3"_s.arg(front.first, back.first).arg(contrast));
        };
        constexpr double minOfText = 4.5;
        constexpr double minOfEdge = 3;
        for (const Named &text : texts) {
            for (const Named &area : areas)
                check(text, area, minOfText);
        }
        for (const Named &banner : banners) {
            for (const Named &text : {texts[0], texts[1], texts[2]})
                check(text, banner, minOfText);
        }
        check({u"good"_s, &Colours::good}, banners[0], minOfText);
        check({u"bad"_s, &Colours::bad}, banners[1], minOfText);
        check({u"info"_s, &Colours::info}, banners[2], minOfText);
        const Named production{u"amberBack"_s, &Colours::amberBack};
        check({u"amber"_s, &Colours::amber}, production, minOfText);
        for (const Named &text : {texts[0], texts[2]})
            check(text, production, minOfText);
        for (const Named &button :
             {Named{u"accent"_s, &Colours::accent}, Named{u"accentHover"_s, &Colours::accentHover}})
            check({u"accentText"_s, &Colours::accentText}, button, minOfText);
        for (const Named &area : {areas[0], areas[1]})
            check({u"borderStrong"_s, &Colours::borderStrong}, area, minOfEdge);
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
    }

    void everyToneMeetsMinimumContrast()
    {
        using console::Tone;
        for (const QColor window : {Qt::white, Qt::black}) {
            const QPalette palette(window);
            const Colours &colours = console::coloursFor(palette);
            for (const Tone tone : {Tone::Neutral, Tone::Muted, Tone::Info, Tone::Good,
                                    Tone::Warning, Tone::Bad, Tone::Production}) {
                // In a chip or a note, and as a word on each ground.
                std::vector<QColor> grounds{toneBackground(tone, palette)};
                for (const Named &area : areas)
                    grounds.push_back(colours.*area.second);
                for (const QColor &ground : grounds)
                    QVERIFY2(contrastOf(toneColour(tone, palette), ground) >= 4.5,
                             qPrintable(toneName(tone) + u" on "_s + ground.name()));
            }
        }
    }

    void onlyWarningsAndProductionAreAmber()
    {
        using console::Tone;
        const auto isAmber = [](const QColor &colour) {
            return colour.hsvHue() >= 25 && colour.hsvHue() <= 60;
        };
        for (const QColor window : {Qt::white, Qt::black}) {
            const QPalette palette(window);
            for (const Tone tone : {Tone::Neutral, Tone::Muted, Tone::Info, Tone::Good,
                                    Tone::Warning, Tone::Bad, Tone::Production}) {
                const bool mustBeAmber = tone == Tone::Production || tone == Tone::Warning;
                QCOMPARE(isAmber(toneColour(tone, palette)), mustBeAmber);
                QCOMPARE(isAmber(toneBackground(tone, palette)), mustBeAmber);
            }
        }
    }
};

QTEST_MAIN(TestColours)
#include "tst_colours.moc"
