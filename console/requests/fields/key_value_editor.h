// An editor for the keys of a change request. Each of the secret's known keys has a row, but is
// only included in the request once the user chooses what happens to it. Values stay hidden.
#pragma once

#include "console/requests/fields/key_card.h"
#include "console/requests/fields/key_row.h"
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

    /// Makes the editor compact, for forms that have several editors. It then lists fewer keys and
    /// has no mnemonic.
    void shorten();
    /// Returns the row of that key, which is added if there is none.
    KeyRow &rowOf(const QString &key);
    /// Resets the editor to change exactly these keys, with empty values.
    void setKeys(const QStringList &keys);
    /// Lists the secret's keys, without affecting what the request changes.
    void offerKeys(const std::vector<api::SecretKey> &known);
    /// Allows the only changed row to have no name, in which case it sets the secret's plain value.
    void implyValueKey(bool isImplied);
    [[nodiscard]] bool usesImpliedKey() const;
    void pasteEnv();
    void loadEnv();

    /// A banner that offers to clear the clipboard after `pasteEnv`. The form must add it to a
    /// layout.
    [[nodiscard]] Banner &clipboardNote() { return *m_clipboard; }

    /// Marks these keys to receive random values. `values` has the format of
    /// AccessRequest::generatedValues.
    void setGenerated(const QJsonObject &values);
    /// Marks these keys for removal from the secret.
    void setRemoved(const QStringList &keys);
    /// Returns the keys that are marked for removal.
    [[nodiscard]] QStringList removed() const;
    /// Marks these keys to have their values entered by someone else. `values` maps each key name
    /// to an object with `email` and `note`.
    void setAsked(const QJsonObject &values);
    [[nodiscard]] QJsonObject asked() const;
    /// For a correction: the current keys keep the values that the server already has, unless the
    /// user enters new ones. Call it after `setGenerated`.
    void keepValues();
    /// Returns the requested random values, in the format that `setGenerated` takes.
    [[nodiscard]] QJsonObject generated() const;
    /// Sets the values of existing keys and adds rows for new ones.
    void take(std::vector<client::PatchValue> values, const QString &origin = tr("pasted"));
    /// Sets the focus to the first key without a value. Returns false if there is none.
    bool focusMissingValue();
    /// Like `focusMissingValue`, for a key whose pasted line couldn't be parsed.
    bool focusRefusedValue();
    /// Focuses the first value that has a problem. Returns false if there is none.
    bool focusDoubtfulValue();
    /// Like `focusMissingValue`, for any key whose value the user can type.
    bool focusFirstValue();
    /// Returns the keys that the request changes.
    [[nodiscard]] QStringList keys() const;
    /// Returns the keys whose values are from `pasteEnv` or `loadEnv`.
    [[nodiscard]] QStringList importedKeys() const;
    /// Returns copies of the values, skipping blank rows and unchanged keys. Fails with a message
    /// for the user if a row is invalid or nothing is changed.
    [[nodiscard]] core::Result<std::vector<client::PatchValue>> values() const;
    /// Returns keys without a typed, pasted, loaded or random value.
    [[nodiscard]] QStringList keysWithoutValue() const;
    void wipe();

    void forget() override;

Q_SIGNALS:
    void noticeRaised(const QString &text);
    /// A key or value was changed or removed.
    void edited();

private:
    using Kind = KeyRow::Kind;
    enum class EnvSource { Clipboard, File };

    KeyRow &addRow(const QString &key);
    [[nodiscard]] bool mayStayUnnamed(const KeyRow &row) const;
    [[nodiscard]] QString keyOf(const KeyRow &row) const;
    void showImpliedKey();
    void dropRows(const std::function<bool(const KeyRow &)> &isDropped);
    /// Ensures that each known key has one row, and adds a blank row if the card would otherwise be
    /// empty.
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
