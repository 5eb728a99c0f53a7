// The “By folder” page: the approvals that a change or read needs in each folder, and the rules
// that don't cover anything.
#include "shared/api/coverage.h"

#include "console/forms/list_dialog.h"
#include "console/policies/coverage_columns.h"
#include "console/policies/rule_list.h"
#include "console/tables/columns.h"
#include "console/texts/rule_words.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <QFileDialog>
#include <QSaveFile>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::CoverageRow;

template <> QString rowIdOf(const CoverageRow &row)
{
    return QStringList{core::toText(row.storeId), row.kvMount, row.secretRefPrefix}.join(u':');
}

namespace {

bool needsAttention(const api::CoverageRow &row)
{
    return row.looksLikeProduction || row.isOutsideProduction;
}

QString folderEnvironment(const CoverageRow &row)
{
    return row.rules.environment.isEmpty() ? tr("none") : row.rules.environment;
}

QString columnText(const api::Requirement &needed)
{
    return needed.shortText.isEmpty() ? needed.text : needed.shortText;
}

QString uncoveredText(const api::PathCheck &path)
{
    const QString sentence = path.kind == api::RuleKind::Policy   ? tr("Rule “%1” %2")
                             : path.kind == api::RuleKind::Target ? tr("Environment “%1” %2")
                                                                  : tr("A grant of “%1” %2");
    return sentence.arg(path.rule, coveredText(path, false));
}

class CoveragePage final : public RecordPage<CoverageRow>
{
public:
    CoveragePage(const PageInfo &info, const PageContext &context, QWidget *parent)
        : RecordPage(info, context, parent), m_gaps(new Banner(this))
    {
        start(record());
        m_gaps->setObjectName(u"gaps"_s);
        addBand(*m_gaps);
        m_gaps->parentWidget()->hide();
        connect(m_gaps, &Banner::actionTriggered, this, &CoveragePage::showAllGaps);
    }

    void followChange(const ReceivedEvents &events) override
    {
        m_costly.follow(events);
        if (m_costly.isDue())
            RecordPage::followChange(events);
    }

protected:
    [[nodiscard]] QString shownId(int /*row*/) const override { return {}; }

private:
    Record<CoverageRow> record()
    {
        Record<CoverageRow> folders{
            .one = tr("folder"),
            .many = tr("folders"),
            .empty =
                {.title = tr("No known secrets"),
                 .detail =
                     tr("Folders will appear once an agent has listed the secrets in its store.")},
            .columns = coverageColumns(
                [this](const CoverageRow &row) { return coverText(coverOf(row, m_forAll)); }),
            .sections = [this](const CoverageRow &row, ObjectPage &) { return contentOf(row); },
            .list = std::bind_front(&CoveragePage::fetchRows, this),
            .actions = {{.name = u"exportCoverage"_s,
                         .text = tr("E&xport CSV…"),
                         .what = tr("Save a report of all folders and their rules"),
                         .run = [this](const CoverageRow &) { chooseFile(); },
                         .placement = ActionPlacement::HeaderLink}}};
        if (!session().may(model::permissions::policyEdit))
            return folders;
        const auto form = [this](const CoverageRow &row, QWidget *parent) {
            return protectFolder(session(), row.folder, parent);
        };
        folders.creation = {.name = u"protectFolder"_s,
                            .text = tr("&Protect folder…"),
                            .what = tr("Choose who must approve requests in a folder"),
                            .dialog = form,
                            .notice =
                                always(tr("Folder protected. This applies to new requests."))};
        RecordAction<CoverageRow> selected = folders.creation;
        selected.name = u"protectSelected"_s;
        selected.text = tr("Pro&tect…");
        selected.isShown = [](const CoverageRow &row) {
            return row.secretRefPrefix.endsWith(u'/');
        };
        selected.placement = ActionPlacement::Main;
        folders.actions.push_back(std::move(selected));
        return folders;
    }

    CardLine lineOf(const QString &prefix, const api::Requirement &needed)
    {
        CardLine line{.name = prefix,
                      .title = Sentence(prefix + u' ').add(oneLine(needed.text), Emphasis::Bold)};
        const auto rule = std::ranges::find_if(m_rules, [&](const Rule &each) {
            return needed.policy.isEmpty() ? each.id == needed.workflowId
                                           : each.isPolicy() && each.name == needed.policy;
        });
        const bool mayOpen = session().may(model::permissions::policyEdit) ||
                             session().may(model::permissions::workflowEdit);
        if (rule != m_rules.end())
            line.note =
                Sentence(tr("Rule: "))
                    .addLink(oneLine(rule->name),
                             mayOpen ? linkTo(u"policies"_s, core::toText(rule->id)) : Callback());
        return line;
    }

    DetailContent contentOf(const CoverageRow &row)
    {
        const auto prefixOf = [](const api::Requirement &needed, const QString &what) {
            return (needed.workflowId.isNull() ? tr("A %1 is") : tr("A %1 needs")).arg(what);
        };
        const QString note =
            row.looksLikeProduction && row.rules.change.policy == row.rules.read.policy
                ? tr("%1 The folder has no rule of its own.").arg(row.note)
                : row.note;
        return {.title = oneLine(row.folder),
                .line = Sentence(counted(row.secrets, tr("secret"), tr("secrets")))
                            .addItem(oneLine(row.rules.environment)),
                .notes = {{needsAttention(row) ? Tone::Warning : Tone::Info,
                           withBoldStart(oneLine(note))}},
                .sections = {
                    {.name = u"needs"_s,
                     .lines = {lineOf(prefixOf(row.rules.change, tr("change")), row.rules.change),
                               lineOf(prefixOf(row.rules.read, tr("read")), row.rules.read)}}}};
    }

    void fetchRows(const client::PageRequest & /*page*/, QObject *context,
                   const client::ResponseCallback<client::Page<CoverageRow>> &done)
    {
        m_costly.noteLoad();
        fetchRules(session().apis().rules, context,
                   [=, this](const client::ApiResult<Rules> &rules) {
                       if (!rules)
                           return done(client::apiFailure(rules));
                       session().apis().rules.coverage(
                           context, [=, this](const client::ApiResult<api::Coverage> &response) {
                               if (!response)
                                   return done(client::apiFailure(response));
                               m_rules = *rules;
                               m_forAll = policiesForAll(m_rules);
                               showGaps(*response);
                               done(client::Page<CoverageRow>{.items = response->rows});
                           });
                   });
    }

    void showGaps(const api::Coverage &coverage)
    {
        QStringList mistakes;
        QStringList notes;
        for (const api::PathCheck &path : coverage.paths)
            (path.isMistake() ? mistakes : notes).append(oneLine(uncoveredText(path)));
        for (const QString &gap : coverage.gaps)
            mistakes.append(oneLine(gap));
        const QStringList lines = mistakes + notes;
        m_gaps->parentWidget()->setVisible(!lines.isEmpty());
        m_gaps->showMessage(mistakes.isEmpty() ? Tone::Info : Tone::Warning,
                            lines.mid(0, 2).join(u'\n'),
                            lines.size() > 2 ? tr("Show all %1").arg(lines.size()) : QString());
        m_gapLines = lines;
    }

    void showAllGaps()
    {
        QDialog *dialog = showParagraphs(tr("What is not covered"), m_gapLines, window());
        dialog->setAttribute(Qt::WA_DeleteOnClose);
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

    /// Fetches the coverage again for the export, because the list may be out of date or may have
    /// failed to load.
    void exportTo(const QString &path)
    {
        const auto write = [this, path](const client::ApiResult<api::Coverage> &response) {
            if (!response)
                return showNotice({.text = problemText(response.error()), .tone = Tone::Bad});
            QSaveFile file(path);
            if (!file.open(QIODevice::WriteOnly) ||
                file.write(api::coverageCsv(response->rows)) < 0 || !file.commit())
                return showNotice(
                    {.text = tr("Could not save the file: %1").arg(file.errorString()),
                     .tone = Tone::Bad});
            showNotice({.text = tr("Coverage exported.")});
        };
        session().apis().rules.coverage(m_export, write);
    }

    Banner *m_gaps;
    QStringList m_gapLines;
    Rules m_rules;
    QSet<QString> m_forAll;
    CostlyLoad m_costly;
    client::CallSlot m_export{this};
};

} // namespace

std::vector<Column<CoverageRow>>
coverageColumns(const std::function<QString(const CoverageRow &)> &ruleOf)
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
         .rank = 2,
         .isHidden = true},
        {.id = u"change"_s,
         .title = tr("Change"),
         .text = [](const Row &row) { return columnText(row.rules.change); },
         .width = 240,
         .exact = [](const Row &row) { return row.rules.change.text; }},
        {.id = u"read"_s,
         .title = tr("Read"),
         .text =
             [](const Row &row) {
                 return row.rules.read.text == row.rules.change.text ? tr("same")
                                                                     : columnText(row.rules.read);
             },
         .width = 160,
         .rank = 1,
         .exact = [](const Row &row) { return row.rules.read.text; }},
        {.id = u"note"_s,
         .title = tr("Note"),
         .text = &Row::note,
         .width = 184,
         .rank = 3,
         .isHidden = true},
        {.id = u"rule"_s,
         .title = tr("Rule"),
         .text = ruleOf,
         .width = 128,
         .tone = [](const Row &row) { return needsAttention(row) ? Tone::Warning : Tone::Muted; },
         .icon = [](const Row &row) { return needsAttention(row) ? u"warning"_s : QString(); }}};
}

PageEntry coveragePage()
{
    return pageOf<CoveragePage>({.id = u"coverage"_s,
                                 .title = tr("By folder"),
                                 .icon = u"policy"_s,
                                 .permission = model::permissions::secretList});
}

} // namespace sb::console
