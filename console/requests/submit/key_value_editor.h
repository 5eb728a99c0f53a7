// The keys of a change. Each known key is a row, and stays out of the request until the user
// chooses what happens to it. Values stay hidden.
#pragma once

#include "console/requests/submit/key_card.h"
#include "console/requests/submit/key_row.h"
#include "console/widgets/banner.h"

#include <string_view>

#include <QCompleter>
#include <QStringListModel>

namespace sb::console {

class KeyValueEditor : public KeyCard, public SecretHolder
{
    Q_OBJECT

public:
    explicit KeyValueEditor(QWidget *parent = nullptr);

    /// For a form with several editors: lists fewer keys, and leaves out the mnemonic.
    void shorten();
    /// Returns the row of that key, which is added if there is none.
    KeyRow &rowOf(const QString &key);
    /// Changes only these keys, which have no values yet.
    void setKeys(const QStringList &keys);
    /// Lists the keys that the secret has. What the request changes stays the same.
    void offerKeys(const std::vector<api::SecretKey> &known);
    /// Lets the only changed row stay without a name. It then sets the plain value.
    void implyValueKey(bool isImplied);
    [[nodiscard]] bool usesImpliedKey() const;
    void pasteEnv();
    void loadEnv();

    /// Offers to clear the clipboard after `pasteEnv`. The form gives it a place.
    [[nodiscard]] Banner &clipboardNote() { return *m_clipboard; }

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
    /// The same for a key whose pasted line was refused.
    bool focusRefusedValue();
    /// Returns the keys that the request changes.
    [[nodiscard]] QStringList keys() const;
    /// Returns copies of the values. Skips blank rows and kept keys. An error names the row.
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
    using Kind = KeyRow::Kind;
    enum class EnvSource { Clipboard, File };

    KeyRow &addRow(const QString &key);
    [[nodiscard]] bool mayStayUnnamed(const KeyRow &row) const;
    [[nodiscard]] QString keyOf(const KeyRow &row) const;
    void showImpliedKey();
    void dropRows(const std::function<bool(const KeyRow &)> &isDropped);
    /// Gives each known key one row, and an empty card a blank one.
    void completeRows();
    void remove(KeyRow &row);
    /// Brings back the row that was removed last.
    void restore();
    void offerRestore();
    void dropRemoved();
    void takeEnv(std::string_view text, EnvSource source);

    std::vector<KeyRow *> m_rows;
    /// Hidden rows that can be restored, with their values.
    std::vector<KeyRow *> m_removed;
    std::vector<api::SecretKey> m_known;
    bool m_impliesValueKey = false;
    std::size_t m_maxListed = maxKnownRows;
    QPushButton *m_add = nullptr;
    QPushButton *m_restore = nullptr;
    Banner *m_clipboard = new Banner(this);
    QStringListModel *m_offered = new QStringListModel(this);
    QCompleter *m_completer = new QCompleter(m_offered, this);
};

} // namespace sb::console
