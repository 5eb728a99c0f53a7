#include "console/inventory/compare_dialog.h"

#include "console/requests/fields/key_card.h"
#include "console/session/session.h"
#include "console/texts/key_text.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// How long the server holds each call, and therefore how often the progress is updated.
constexpr std::chrono::seconds comparisonWait(2);
/// Laying out many more rows would freeze the window.
constexpr std::size_t maxComparedRows = 200;

Cell cellOfSide(const api::ComparedSide &side)
{
    return {.text = Sentence().add(oneLine(side.title), Emphasis::Bold), .tip = oneLine(side.name)};
}

Cell cellOfComparedKey(const api::ComparedKey &key)
{
    if (key.state == api::ComparedState::Missing)
        return {.chip = {key.text}};
    return {.text =
                key.value ? sentenceOfValue(key.text) : Sentence().add(key.text, Emphasis::Muted)};
}

} // namespace

CompareDialog::CompareDialog(Session &session, const QString &name,
                             const std::vector<api::SecretDetails> &others, QWidget *parent)
    : FormDialog(tr("Compare settings"), tr("&Compare"), Enter::Sends, parent), m_session(session)
{
    setObjectName(u"compareDialog"_s);
    widenBy(240);
    for (const api::SecretDetails &other : others)
        m_suggested.push_back({.clusterName = other.location.clusterName.value_or(QString()),
                               .providerType = other.location.providerType,
                               .secretRef = other.location.effectiveRef,
                               .secretName = other.secretName,
                               .environment = other.environment});
    m_left = addSide(u"left"_s, tr("&Secret or folder"));
    m_right = addSide(u"right"_s, tr("Compare &with"));
    addBesideLabel(*m_left, {linkWithMnemonic({.name = u"parentFolders"_s,
                                               .text = tr("Compare &parent folders"),
                                               .run = [this] { compareParentFolders(); },
                                               .what = tr("Go up one level on both sides")},
                                              this)});
    m_rows->setUnfolded(true);
    column().addWidget(m_rows);
    column().addStretch(1);
    m_summary->setObjectName(u"summary"_s);
    addBelowForm(*m_summary);
    m_showAll->setObjectName(u"showAllKeys"_s);
    m_showAll->setAccessibleName(tr("Show all keys"));
    m_showAll->setToolTip(tr("Include keys that are the same or hidden on both sides"));
    addToFooter(*m_showAll);
    connect(m_showAll, &QCheckBox::toggled, this, &CompareDialog::showRows);
    buttons().button(QDialogButtonBox::Cancel)->setText(tr("Close"));
    m_left->setText(name);
    m_right->setFocus();
    if (others.empty())
        return;
    m_right->setText(others.front().shownName());
    send();
}

SecretPicker *CompareDialog::addSide(const QString &name, const QString &label)
{
    auto *field = new SecretPicker(this);
    field->setObjectName(name);
    field->setPlaceholderText(tr("Search known secrets, or type a folder like shop/prod/"));
    field->setToolTip(tr("Choose two secrets or two folders. A folder ends with a slash"));
    addField(u'/' + name, label, field);
    connect(field, &SecretPicker::searchWanted, this,
            [this, field](const QString &words) { suggest(*field, words); });
    connect(field, &SecretPicker::secretChosen, this,
            [field](const api::DiscoveredSecret &secret) { field->setText(secret.shownName()); });
    return field;
}

void CompareDialog::suggest(SecretPicker &field, const QString &words)
{
    m_search.cancel();
    // Suggest nothing for a folder, because Enter would choose the first secret in it.
    if (words.endsWith(u'/') || words.endsWith(u'*'))
        return field.suggest({}, {}, false);
    if (!m_suggested.empty() &&
        (words.isEmpty() ||
         std::ranges::contains(m_suggested, words, &api::DiscoveredSecret::shownName)))
        return field.suggest(m_suggested, {}, false);
    m_session.apis().inventory.secrets({.search = words, .status = u"present"_s},
                                       {.limit = SecretPicker::maxSuggested}, m_search,
                                       [&field](const auto &response) {
                                           // Ignore errors, because the user can still type a name.
                                           if (response)
                                               field.suggest(response->items, {}, false);
                                       });
}

void CompareDialog::compareParentFolders()
{
    for (SecretPicker *field : {m_left, m_right}) {
        const QString name = field->text().trimmed();
        // Skip the last character, which is a slash if this is already a folder.
        if (const qsizetype slash = name.lastIndexOf(u'/', -2); slash >= 0)
            field->setText(name.first(slash + 1));
    }
    sendButton().click();
}

void CompareDialog::send()
{
    m_comparisonCall.cancel();
    m_comparison = {};
    showRows();
    m_summary->hide();
    const api::ComparisonInput sides{m_left->text().trimmed(), m_right->text().trimmed()};
    if (sides.left.isEmpty() || sides.right.isEmpty())
        return showFault(sides.left.isEmpty() ? u"/left"_s : u"/right"_s,
                         tr("Enter a secret or a folder."));
    m_summary->showMessage(Tone::Info, tr("Comparing…"));
    m_session.apis().inventory.startComparison(
        sides, m_comparisonCall,
        [this, sides](const client::ApiResult<api::StartedComparison> &started) {
            if (started)
                fetch(sides, started->since);
            else
                showFailure(started.error());
        });
}

void CompareDialog::fetch(const api::ComparisonInput &sides, core::Timestamp since)
{
    m_session.apis().inventory.comparison(
        sides, since, comparisonWait, m_comparisonCall,
        [this, sides, since](const client::ApiResult<api::Comparison> &response) {
            if (!response)
                return showFailure(response.error());
            if (!response->isRefreshing)
                return showComparison(*response);
            m_summary->showMessage(Tone::Info, oneLine(response->progressText));
            fetch(sides, since);
        });
}

void CompareDialog::showFailure(const client::ApiError &error)
{
    m_summary->hide();
    showRefusal(error);
}

void CompareDialog::showComparison(const api::Comparison &comparison)
{
    m_comparison = comparison;
    QStringList lines = QStringList{comparison.summaryText} + comparison.notes;
    lines.removeAll(QString());
    std::ranges::transform(lines, lines.begin(), oneLine);
    m_summary->showMessage(comparison.isComplete ? Tone::Info : Tone::Warning, lines.join(u'\n'));
    m_summary->setVisible(!lines.isEmpty());
    showRows();
}

void CompareDialog::showRows()
{
    std::vector<CardLine> lines;
    for (const api::ComparisonRow &row : m_comparison.rows) {
        if (row.needsAttention() || m_showAll->isChecked())
            lines.push_back({.name = tr("Key"),
                             .lead = oneLine(row.label),
                             .cells = {cellOfComparedKey(row.left), cellOfComparedKey(row.right)}});
    }
    CardLine rest{.name = tr("Other keys")};
    if (lines.size() > maxComparedRows) {
        rest.text.add(tr("Showing the first %1 of %2 keys. To see the rest, compare smaller "
                         "folders or run “sbctl compare”.")
                          .arg(maxComparedRows)
                          .arg(lines.size()),
                      Emphasis::Caution);
        lines.resize(maxComparedRows);
    }
    if (!lines.empty())
        lines.insert(lines.begin(), CardLine{.cells = {cellOfSide(m_comparison.left),
                                                       cellOfSide(m_comparison.right)}});
    m_rows->setLines(lines, {rest});
    makeRoom();
}

} // namespace sb::console

#include "moc_compare_dialog.cpp"
