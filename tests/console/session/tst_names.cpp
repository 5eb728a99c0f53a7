// Names in any script are shown in full and copied unchanged, and different names look different.
#include "console/pages/records.h"
#include "console/parts/timeline.h"
#include "console/style/text_style.h"
#include "console/widgets/line_label.h"
#include "console/widgets/text_block.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/support/services/secret_rows.h"

#include <QClipboard>
#include <QScrollBar>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ConsoleFixture;

namespace {

const QStringList names{
    u"متجر/قاعدة-البيانات"_s,
    u"חנות/מסד-נתונים"_s,
    u"दुकान/डेटाबेस"_s,
    u"商店/数据库/데이터베이스"_s,
    u"shop/🔑👩🏽‍💻🏴‍☠️/db"_s,
    u"cafe\u0301/a\u0300\u0301\u0302\u0303\u0304\u0305"_s,
    u"shop/\u202Ebd"_s,
    u"shop/d\u200Bb and d\u00A0b"_s,
    u"long/"_s + QString(4000, u'x'),
};

/// Returns the title of the detail.
console::TextBlock *shownName(QWidget *page)
{
    for (auto *block : page->findChildren<console::TextBlock *>()) {
        if (block->accessibleName() == u"Secret"_s && block->isVisible())
            return block;
    }
    return nullptr;
}

/// Returns an image of the first cell in a table that contains only this secret.
QImage pictureInTable(const QString &name)
{
    console::RowTableModel<api::DiscoveredSecret> model(console::secretColumns());
    model.setRows({{.id = QUuid::createUuidV5(QUuid(), name), .secretRef = name}});
    console::TableFilterModel filter(model);
    console::TableView view;
    view.setTable(filter);
    view.resize(600, 120);
    view.setColumnWidth(0, 500);
    view.show();
    return view.viewport()->grab(view.visualRect(filter.index(0, 0))).toImage();
}

QImage pictureInText(const QString &name)
{
    console::TextBlock block(u"Secret"_s);
    block.setIsName(true);
    block.resize(500, 40);
    block.show();
    block.setSentence(name);
    return block.grab().toImage();
}

} // namespace

class TestNames : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void everyNameIsShownInFullAndCopiedVerbatim()
    {
        ConsoleFixture fixture;
        for (const QString &name : names)
            fixture.broker.sql(
                "INSERT INTO secrets (cluster_name, provider_type, secret_ref) VALUES "
                "('eu-1', 'vault', '" +
                name.toUtf8() + "')" + test::linkStores);
        fixture.signIn(u"admin"_s);
        const QSize size = fixture.window().size();
        for (const QString &name : names) {
            auto *list = fixture.page<console::TablePage>(u"secrets"_s);
            test::chooseRow(list, name);
            const QByteArray shortName = name.left(40).toUtf8();
            list->panel().view().copyAsText();
            QVERIFY2(QGuiApplication::clipboard()->text().split(u'\t').contains(name),
                     shortName.constData());
            QTRY_COMPARE(shownName(list)->text(), name);
            console::TextBlock *block = shownName(list);
            const auto isWhole = [&] {
                return block->horizontalScrollBar()->maximum() == 0 &&
                       block->document()->size().height() <= block->viewport()->height();
            };
            QVERIFY2(ConsoleFixture::waitFor(isWhole), shortName.constData());
            QVERIFY2(fixture.window().rect().contains(
                         QRect(list->mapTo(&fixture.window(), QPoint()), list->size())),
                     shortName.constData());
            QCOMPARE(fixture.window().size(), size);
            block->selectAll();
            block->copy();
            QCOMPARE(QGuiApplication::clipboard()->text(), name);
        }
    }

    void partialSelectionIsCopiedVerbatim()
    {
        console::TextBlock block(u"Reason"_s);
        block.setSentence(u"one\r\ntwo \u202Ethree\nfour"_s);
        QTextCursor cursor = block.textCursor();
        cursor.movePosition(QTextCursor::End);
        cursor.movePosition(QTextCursor::PreviousBlock, QTextCursor::KeepAnchor);
        block.setTextCursor(cursor);
        block.copy();
        QCOMPARE(QGuiApplication::clipboard()->text(), u"two \u202Ethree\nfour"_s);
    }

    void truncatedHeadingEndsWithEllipsis()
    {
        const auto pictureOf = [](const QString &text) {
            console::LineLabel label;
            label.setText(text);
            label.resize(200, 30);
            return label.grab().toImage();
        };
        const QString name = u"long/"_s + QString(4000, u'x');
        const QFontMetrics metrics(console::fontOf(console::TextRole::Heading));
        const QString cut = metrics.elidedText(name, Qt::ElideRight, 200);
        QVERIFY(cut.endsWith(QChar(0x2026)));
        QCOMPARE(pictureOf(name), pictureOf(cut));
        QVERIFY(pictureOf(name) != pictureOf(name.left(cut.size())));
    }

    void confusableNamesRenderDifferently()
    {
        const QStringList alike{u"shop/db"_s,
                                u"shop/\u202Ebd"_s,
                                u"shop/\u2067db\u2069"_s,
                                u"shop/d\u200Bb"_s,
                                u"shop/db\u200F"_s,
                                u"sh\u200Dop/db"_s,
                                u"shop/\u05d0/b"_s,
                                u"\u05d0/shop/b"_s,
                                u"shop/\u05d0/\u05d1"_s,
                                u"shop/\u05d1/\u05d0"_s,
                                u"\u034Fshop/db"_s,
                                u"s\u3164hop/db"_s,
                                u"sho\u1160p/db"_s,
                                u"shop\u115F/db"_s,
                                u"shop/\uFFA0db"_s,
                                u"shop/db\U000E0041"_s,
                                u"\u043c\u0430\u0433"_s,
                                u"\u043c\u0430\u0433\u200D"_s,
                                u"caf\u00E9"_s,
                                u"caf\u00E9\u200D"_s};
        for (const auto &pictureOf : {pictureInTable, pictureInText}) {
            std::vector<QImage> pictures;
            for (const QString &name : alike) {
                const QImage picture = pictureOf(name);
                QVERIFY(!picture.isNull());
                QCOMPARE(pictureOf(name), picture);
                for (std::size_t other = 0; other < pictures.size(); ++other)
                    QVERIFY2(pictures[other] != picture,
                             qPrintable(u"%1 and %2"_s.arg(other).arg(pictures.size())));
                pictures.push_back(picture);
            }
        }
    }

    void timelineMakesBidiControlsVisible()
    {
        console::Timeline timeline;
        timeline.setEntries({{.icon = u"info"_s, .title = u"a\u202Eb"_s, .detail = u"c\u202Ed"_s}});
        QStringList texts;
        for (const console::TextBlock *text : timeline.findChildren<console::TextBlock *>())
            texts.append(text->toPlainText());
        QVERIFY2(texts.contains(u"a\uFFFDb"_s) && texts.contains(u"c\uFFFDd"_s),
                 qPrintable(texts.join(u'|')));
    }

    void meaningfulJoinersInWordsAndEmojiArePreserved()
    {
        for (const QString &text :
             {u"\u0645\u06cc\u200C\u062e\u0648\u0627\u0647\u0645"_s, u"\u0915\u094d\u200D\u0937"_s,
              u"\u0915\u094d\u200C\u0937"_s, u"\u09b0\u200D\u09cd\u09af"_s,
              u"👩🏽‍💻 🏴‍☠️ ❤️‍🔥 1️⃣"_s})
            QCOMPARE(console::unhidden(text), text);
        // A second non-joiner between the same letters has no effect.
        QCOMPARE(console::unhidden(u"\u0645\u06cc\u200C\u200C\u062e"_s).count(QChar(0xfffd)), 2);
    }
};

QTEST_MAIN(TestNames)
#include "tst_names.moc"
