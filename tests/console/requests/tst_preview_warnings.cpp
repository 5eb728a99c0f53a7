// Which warnings of a preview a request's form shows, and which stay behind “Details”.
#include "console/requests/submit/draft_preview.h"
#include "shared/api/request_warnings.h"
#include "shared/model/request_warning.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

QString textsOf(const QStringList &codes)
{
    QStringList texts;
    for (const QString &code : codes)
        texts.append(model::warningText(code));
    return texts.join(u'\n');
}

} // namespace

class TestPreviewWarnings : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void onlyDelaysAreFolded_data()
    {
        QTest::addColumn<QStringList>("shown");
        QTest::addColumn<QStringList>("folded");
        const QStringList delays{u"no_live_agent"_s, u"earlier_change_waits"_s};
        QTest::newRow("one delay") << delays.first(1) << QStringList();
        QTest::newRow("two delays") << delays.first(1) << delays.last(1);
        QTest::newRow("a warning") << QStringList{u"removes_keys"_s} << delays;
        QTest::newRow("a mistake and wider access")
            << QStringList{u"unseen_secret"_s, u"allows_repeated_reveals"_s} << delays;
    }

    void onlyDelaysAreFolded()
    {
        QFETCH(const QStringList, shown);
        QFETCH(const QStringList, folded);
        api::RequestPreview preview;
        for (const QString &code : shown + folded)
            api::addWarning(preview, {.code = code,
                                      .level = model::warningLevel(code),
                                      .text = model::warningText(code)});
        console::Banner note;
        console::showPreviewWarnings(note, preview);
        QCOMPARE(note.text(), textsOf(shown));
        QCOMPARE(note.details(), textsOf(folded));
    }
};

QTEST_MAIN(TestPreviewWarnings)
#include "tst_preview_warnings.moc"
