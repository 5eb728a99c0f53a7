// Editor for keys and their new values. Values are typed, pasted or loaded from files, and stay
// hidden. The agent can also make a random value.
#pragma once

#include "console/forms/password_field.h"
#include "console/widgets/banner.h"
#include "console/widgets/secret_holder.h"
#include "console/widgets/secret_lines.h"
#include "shared/client/env_text.h"
#include "shared/client/people_api.h"

#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include <QCompleter>
#include <QGridLayout>
#include <QStringListModel>
#include <QToolButton>
#include <QVBoxLayout>

namespace sb::console {

class KeyValueEditor : public QWidget, public SecretHolder
{
    Q_OBJECT

public:
    explicit KeyValueEditor(QWidget *parent = nullptr);
    ~KeyValueEditor() override;

    /// For a form with several editors: leaves out the buttons for `.env`, and the mnemonic.
    void shorten();
    void addRow(const QString &key = {});
    /// Replaces all rows with these keys, without values.
    void setKeys(const QStringList &keys);
    /// Adds a row for each of these keys that has none.
    void addKeys(const QStringList &keys);
    /// Suggests these names while the user types a key.
    void offerKeys(const QStringList &keys);
    /// Asks for random values for these keys. `values` is AccessRequest::generatedValues.
    void setGenerated(const QJsonObject &values);
    /// Marks these keys for removal from the secret.
    void setRemoved(const QStringList &keys);
    /// Returns the keys that are marked so.
    [[nodiscard]] QStringList removed() const;
    /// Asks others for the values of these keys. Each member has `email` and `note`.
    void setAsked(const QJsonObject &values);
    [[nodiscard]] QJsonObject asked() const;
    /// For a correction: the keys that are there now keep their values on the server, unless the
    /// user enters others. Call it after `setGenerated`.
    void keepValues();
    /// Returns the random values that are asked for, in the same form.
    [[nodiscard]] QJsonObject generated() const;
    /// Sets the values of existing keys and adds rows for new ones.
    void take(std::vector<client::PatchValue> values, const QString &origin = tr("pasted"));
    /// Sets the focus to the first key without a value. Returns false if there is none.
    bool focusMissingValue();
    /// Returns key names without values, for a draft.
    [[nodiscard]] QStringList keys() const;
    /// Returns copies of the values. Skips rows without a name and a value. An error names the row.
    [[nodiscard]] core::Result<std::vector<client::PatchValue>> values() const;
    /// Returns keys without a typed, pasted, loaded or random value.
    [[nodiscard]] QStringList keysWithoutValue() const;
    void wipe();

    void forget() override;

Q_SIGNALS:
    void noticeRaised(const QString &text);
    /// A key or a value has changed, or has gone.
    void edited();

private:
    struct Row;
    enum class Kind;

    void addKinds(Row &row);
    void addViewer(Row &row);
    /// Holds a pasted text that is too long for the field.
    void takeLongText(Row &row);
    /// Returns the row of that key, which is added if there is none.
    [[nodiscard]] Row &rowOf(const QString &key);
    void removeUnusedRows();
    void askForValues(const std::vector<client::RefusedKey> &keys);
    /// Brings back the row that was removed last.
    void restore();
    void offerRestore();
    static void showState(Row &row);
    void followKind(Row &row);
    void pasteEnv();
    void loadEnv();
    enum class EnvSource { Clipboard, File };
    void takeEnv(std::string_view text, EnvSource source);
    /// Offers to clear the clipboard, which still has the pasted values.
    void offerToClear(int pasted);
    /// Shows a pasted or loaded value in a popup below its field, so that no row moves.
    static void showHeld(Row &row, bool isShown);
    /// `use` gets the content, unless `parent` is gone by then.
    void askForFile(QWidget &parent, const QString &title,
                    const std::function<void(core::SecretBytes)> &use);
    void chooseFile(Row &row);
    void hold(Row &row, core::SecretBytes value, const QString &origin);
    void release(Row &row);
    void remove(Row &row);
    /// Called after each change of the value.
    void followValue(Row &row);
    [[nodiscard]] static core::SecretBytes valueOf(const Row &row);

    std::vector<std::unique_ptr<Row>> m_rows;
    /// Hidden rows that can be restored, with their values.
    std::vector<std::unique_ptr<Row>> m_removed;
    QVBoxLayout *m_list;
    QPushButton *m_add;
    QPushButton *m_paste;
    QPushButton *m_load;
    QPushButton *m_restore;
    Banner *m_clipboard;
    QStringListModel *m_offered = new QStringListModel(this);
    QCompleter *m_completer = new QCompleter(m_offered, this);
};

} // namespace sb::console
