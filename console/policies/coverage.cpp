// What a change or a read needs in each folder, and the rules that cover nothing.
#include "shared/api/coverage.h"

#include "console/pages/records.h"
#include "console/policies/coverage_columns.h"
#include "console/tables/columns.h"
#include "console/widgets/button_box.h"
#include "shared/model/permission.h"

#include <QFileDialog>
#include <QPlainTextEdit>
#include <QSaveFile>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::CoverageRow;

template <> QString rowIdOf(const CoverageRow &row)
{
    return QStringList{core::toText(row.storeId), row.kvMount, row.secretRefPrefix}.join(u':');
}

namespace {

QString folderEnvironment(const CoverageRow &row)
{
    return row.rules.environment.isEmpty() ? tr("none") : row.rules.environment;
}

QString requirementFact(const api::Requirement &needed)
{
    if (needed.policy.isEmpty())
        return needed.text;
    return tr("%1, by the policy “%2” and the workflow “%3”")
        .arg(needed.text, oneLine(needed.policy), oneLine(needed.workflow));
}

std::vector<Fact> coverageFacts(const CoverageRow &row)
{
    const QString note = row.looksLikeProduction
                             ? tr("%1 No policy of its own protects this folder.").arg(row.note)
                             : row.note;
    return {{.name = tr("Note"), .value = note, .isWarning = row.looksLikeProduction},
            {tr("Change"), requirementFact(row.rules.change)},
            {tr("Read"), requirementFact(row.rules.read)},
            {tr("Environment"), folderEnvironment(row)}};
}

class CoveragePage final : public RecordPage<CoverageRow>
{
public:
    CoveragePage(const PageInfo &info, const PageContext &context, QWidget *parent)
        : RecordPage(info, context, parent), m_gaps(new Banner(this))
    {
        start(record());
        m_gaps->setObjectName(u"gaps"_s);
        column().insertWidget(0, m_gaps);
        connect(m_gaps, &Banner::actionTriggered, this, &CoveragePage::showAllGaps);
        auto *save = new QPushButton(tr("E&xport CSV…"), this);
        save->setObjectName(u"exportCoverage"_s);
        save->setToolTip(tr("Saves all folders with their rules as a report"));
        connect(save, &QPushButton::clicked, this, &CoveragePage::chooseFile);
        headingBar().insertWidget(0, save);
    }

protected:
    [[nodiscard]] QString shownId(int /*row*/) const override { return {}; }

private:
    Record<CoverageRow> record()
    {
        Record<CoverageRow> folders{
            .one = tr("folder"),
            .many = tr("folders"),
            .empty = {.title = tr("No known secrets"),
                      .detail = tr("Folders appear when an agent has listed its store.")},
            .columns = coverageColumns(),
            .title = &CoverageRow::folder,
            .facts = coverageFacts,
            .list = std::bind_front(&CoveragePage::fetchRows, this)};
        if (!session().may(model::permissions::policyEdit))
            return folders;
        const auto form = [this](const CoverageRow &row, QWidget *parent) {
            return protectFolder(session(), row.folder, parent);
        };
        folders.creation = {.name = u"protectFolder"_s,
                            .text = tr("&Protect folder…"),
                            .what = tr("Names who must approve requests in a folder"),
                            .dialog = form,
                            .notice = always(tr("Rules saved. They apply to new requests."))};
        RecordAction<CoverageRow> selected = folders.creation;
        selected.name = u"protectSelected"_s;
        selected.text = tr("Pro&tect…");
        selected.isShown = [](const CoverageRow &row) {
            return row.secretRefPrefix.endsWith(u'/');
        };
        folders.actions.push_back(std::move(selected));
        return folders;
    }

    void fetchRows(const client::PageRequest & /*page*/, QObject *context,
                   const client::PeopleCallback<client::Page<CoverageRow>> &done)
    {
        session().apis().rules.coverage(
            context, [this, done](const client::ApiResult<api::Coverage> &answer) {
                if (!answer)
                    return done(client::apiFailure(answer));
                showGaps(*answer);
                done(client::Page<CoverageRow>{.items = answer->rows});
            });
    }

    void showGaps(const api::Coverage &coverage)
    {
        QStringList mistakes;
        QStringList notes;
        for (const api::PathCheck &path : coverage.paths)
            (path.isMistake() ? mistakes : notes).append(oneLine(path.text));
        for (const QString &gap : coverage.gaps)
            mistakes.append(oneLine(gap));
        const QStringList lines = mistakes + notes;
        if (lines.isEmpty())
            return m_gaps->hide();
        m_gaps->show(mistakes.isEmpty() ? Tone::Info : Tone::Warning, lines.mid(0, 2).join(u'\n'),
                     lines.size() > 2 ? tr("Show all %1").arg(lines.size()) : QString());
        m_gapLines = lines;
    }

    void showAllGaps()
    {
        auto *dialog = new PlainDialog(window());
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->setObjectName(u"gapsDialog"_s);
        dialog->setWindowTitle(tr("What is not covered"));
        auto *text = new QPlainTextEdit(m_gapLines.join(u"\n\n"_s), dialog);
        text->setReadOnly(true);
        text->setAccessibleName(dialog->windowTitle());
        text->setAccessibleDescription(
            tr("Rules that cover nothing, and stores that are not listed"));
        auto *close = new ButtonBox(QDialogButtonBox::Close, dialog);
        connect(close, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
        auto *parts = new QVBoxLayout(dialog);
        parts->addWidget(text);
        parts->addWidget(close);
        dialog->resize(640, 400);
        dialog->open();
    }

    void chooseFile()
    {
        auto *dialog = new QFileDialog(this, tr("Export coverage"));
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->setAcceptMode(QFileDialog::AcceptSave);
        dialog->selectFile(u"coverage.csv"_s);
        connect(dialog, &QFileDialog::fileSelected, this, &CoveragePage::exportTo);
        dialog->open();
    }

    /// Asks the server again, because the list may be old or may have failed.
    void exportTo(const QString &path)
    {
        const auto write = [this, path](const client::ApiResult<api::Coverage> &answer) {
            if (!answer)
                return tell({.text = problemText(answer.error()), .tone = Tone::Bad});
            QSaveFile file(path);
            if (!file.open(QIODevice::WriteOnly) ||
                file.write(api::coverageCsv(answer->rows)) < 0 || !file.commit())
                return tell({.text = tr("The file was not saved: %1").arg(file.errorString()),
                             .tone = Tone::Bad});
            tell({.text = tr("Coverage exported.")});
        };
        QObject *context = m_export.start();
        session().apis().rules.coverage(context, m_export.ending<api::Coverage>(write));
    }

    Banner *m_gaps;
    QStringList m_gapLines;
    CallSlot m_export{this};
};

} // namespace

std::vector<Column<CoverageRow>> coverageColumns()
{
    using Row = CoverageRow;
    return {
        {.id = u"folder"_s,
         .title = tr("Folder"),
         .text = &Row::folder,
         .width = 200,
         .isName = true},
        {.id = u"secrets"_s,
         .title = tr("Secrets"),
         .text = [](const Row &row) { return QString::number(row.secrets); },
         .width = 72,
         .alignment = Qt::AlignRight | Qt::AlignVCenter,
         .less = [](const Row &left, const Row &right) { return left.secrets < right.secrets; }},
        {.id = u"environment"_s,
         .title = tr("Environment"),
         .text = folderEnvironment,
         .width = 128,
         .rank = 2},
        {.id = u"change"_s,
         .title = tr("Change"),
         .text = [](const Row &row) { return row.rules.change.text; },
         .width = 160},
        {.id = u"read"_s,
         .title = tr("Read"),
         .text = [](const Row &row) { return row.rules.read.text; },
         .width = 160,
         .rank = 1},
        {.id = u"note"_s,
         .title = tr("Note"),
         .text = &Row::note,
         .width = 184,
         .tone =
             [](const Row &row) { return row.looksLikeProduction ? Tone::Warning : Tone::Muted; },
         .icon =
             [](const Row &row) { return row.looksLikeProduction ? u"warning"_s : QString(); }}};
}

PageEntry coveragePage()
{
    return pageOf<CoveragePage>({.id = u"coverage"_s,
                                 .title = tr("Coverage"),
                                 .icon = u"policy"_s,
                                 .permission = model::permissions::secretList});
}

} // namespace sb::console
