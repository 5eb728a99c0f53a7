#include "console/policies/targets_editor.h"

#include "console/policies/line_buttons.h"
#include "console/style/text_style.h"
#include "shared/api/name_prefix.h"
#include "shared/api/provider_types.h"

#include <algorithm>

#include <QHBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::EnvironmentTarget;

namespace {

std::optional<QString> textIn(const QLineEdit &field)
{
    const QString text = field.text().trimmed();
    return text.isEmpty() ? std::nullopt : std::optional(text);
}

} // namespace

struct TargetsEditor::Line
{
    QWidget *widget = nullptr;
    QComboBox *provider = nullptr;
    QLineEdit *path = nullptr;
    QLineEdit *cluster = nullptr;
    QLineEdit *mount = nullptr;
    /// The column headings, which are only shown on the first line.
    std::vector<QLabel *> headings = {};

    [[nodiscard]] EnvironmentTarget target() const
    {
        return {.providerType = provider->currentData().toString(),
                .clusterName = textIn(*cluster),
                .kvMount = textIn(*mount),
                .secretRefPrefix = textIn(*path).value_or(QString())};
    }

    /// True if the user hasn't filled in the line. The provider doesn't count, because it's
    /// preselected.
    [[nodiscard]] bool isBlank() const
    {
        return !textIn(*path) && !textIn(*cluster) && !textIn(*mount);
    }
};

TargetsEditor::TargetsEditor(QWidget *parent) : QWidget(parent), m_list(new QVBoxLayout)
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing::one);
    m_list->setSpacing(spacing::half);
    column->addLayout(m_list);
    column->addWidget(
        makeLineAdder({u"addTarget"_s, tr("Add path"), [this] { addLine().path->setFocus(); },
                       tr("Add a row for another path")},
                      this));
    addLine();
}

TargetsEditor::~TargetsEditor() = default;

TargetsEditor::Line &TargetsEditor::addLine(const EnvironmentTarget &target)
{
    auto line = std::make_unique<Line>();
    Line *made = line.get();
    made->widget = new QWidget(this);
    auto *row = new QHBoxLayout(made->widget);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(spacing::half);
    made->provider = new QComboBox(made->widget);
    made->provider->setObjectName(u"provider"_s);
    made->provider->setAccessibleName(tr("Provider"));
    made->provider->setToolTip(tr("The type of secret store"));
    for (const api::ProviderType &type : api::providerTypes)
        made->provider->addItem(type.name.toString(), type.name.toString());
    // Keep an unknown provider, because a newer server may support more.
    if (!target.providerType.isEmpty() && made->provider->findData(target.providerType) < 0)
        made->provider->addItem(target.providerType, target.providerType);
    made->provider->setCurrentIndex(std::max(0, made->provider->findData(target.providerType)));
    const auto place = [made, row](QWidget *field, int stretch) {
        auto *column = new QVBoxLayout;
        column->setSpacing(spacing::half);
        made->headings.push_back(
            makeLabel(TextRole::Section, field->accessibleName(), made->widget));
        column->addWidget(made->headings.back());
        column->addWidget(field);
        row->addLayout(column, stretch);
    };
    place(made->provider, 0);
    const auto addText = [&](const QString &name, const QString &label, const QString &placeholder,
                             const QString &what, const QString &text, int stretch) {
        auto *field = new QLineEdit(text, made->widget);
        field->setObjectName(name);
        field->setAccessibleName(label);
        field->setPlaceholderText(placeholder);
        field->setToolTip(what);
        place(field, stretch);
        connect(field, &QLineEdit::textChanged, this, &TargetsEditor::edited);
        return field;
    };
    made->path = addText(u"path"_s, tr("Path"), QString(),
                         tr("Includes all secrets whose paths start with this text. Leave empty to "
                            "include an entire store or KV mount."),
                         target.secretRefPrefix, 3);
    made->cluster = addText(u"cluster"_s, tr("Store"), tr("Any store"),
                            tr("Optional. Only secrets in this store."),
                            target.clusterName.value_or(QString()), 2);
    made->mount = addText(u"mount"_s, tr("KV mount"), tr("Any mount"),
                          tr("Optional. Only secrets in this Vault mount."),
                          target.kvMount.value_or(QString()), 2);
    const auto followProvider = [made] {
        const QString type = made->provider->currentData().toString();
        const QString example = api::examplePrefix(type);
        made->path->setPlaceholderText(example.endsWith(u'/') ? tr("Path, e.g. %1").arg(example)
                                                              : tr("Prefix, e.g. %1").arg(example));
        const auto options = api::providerOptions(type);
        made->mount->setEnabled(
            std::ranges::contains(options, api::OptionForm::Mount, &api::ProviderOption::form));
        if (!made->mount->isEnabled())
            made->mount->clear();
    };
    connect(made->provider, &QComboBox::currentIndexChanged, made->widget, followProvider);
    followProvider();
    QWidget *gone =
        makeLineRemover({u"removeTarget"_s, tr("Remove path"), [this, made] { remove(*made); },
                         tr("These secrets will no longer belong to the environment")},
                        made->widget);
    row->addWidget(gone, 0, Qt::AlignBottom);
    m_list->addWidget(made->widget);
    // The layout would only show the widget later, but it must be visible to receive the focus.
    made->widget->show();
    connect(made->provider, &QComboBox::currentIndexChanged, this, &TargetsEditor::edited);
    m_lines.push_back(std::move(line));
    showHeadings();
    return *made;
}

void TargetsEditor::remove(const Line &line)
{
    // Deleted later, because its button is still handling the click.
    line.widget->hide();
    line.widget->deleteLater();
    std::erase_if(m_lines, [&line](const auto &each) { return each.get() == &line; });
    if (m_lines.empty())
        addLine();
    showHeadings();
    Q_EMIT edited();
}

void TargetsEditor::showHeadings()
{
    setFocusProxy(m_lines.front()->provider);
    for (const auto &line : m_lines) {
        for (QLabel *heading : line->headings)
            heading->setVisible(line == m_lines.front());
    }
}

void TargetsEditor::setValue(const std::vector<EnvironmentTarget> &targets)
{
    const QSignalBlocker quiet(this);
    while (!m_lines.empty()) {
        delete m_lines.back()->widget;
        m_lines.pop_back();
    }
    for (const EnvironmentTarget &target : targets)
        addLine(target);
    if (targets.empty())
        addLine();
}

std::vector<EnvironmentTarget> TargetsEditor::value() const
{
    std::vector<EnvironmentTarget> targets;
    for (const auto &line : m_lines) {
        if (!line->isBlank())
            targets.push_back(line->target());
    }
    return targets;
}

QString TargetsEditor::describe(const QString &pointer, const QString &fault) const
{
    const QStringList parts = pointer.split(u'/', Qt::SkipEmptyParts);
    if (parts.isEmpty())
        return fault;
    // Map the target's index to a line number, allowing for the blank lines that `value` skips.
    int before = parts.front().toInt();
    std::size_t at = 0;
    while (at + 1 < m_lines.size() && (m_lines[at]->isBlank() || before-- > 0))
        ++at;
    const QString &member = parts.back();
    const QString name = member == "provider_type"_L1       ? tr("Provider")
                         : member == "secret_ref_prefix"_L1 ? tr("Path")
                         : member == "cluster_name"_L1      ? tr("Store")
                         : member == "kv_mount"_L1          ? tr("KV mount")
                                                            : QString();
    const QString line = tr("Row %1").arg(at + 1);
    return name.isEmpty() ? u"%1: %2"_s.arg(line, fault) : u"%1, %2: %3"_s.arg(line, name, fault);
}

} // namespace sb::console

#include "moc_targets_editor.cpp"
